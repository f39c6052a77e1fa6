/** The agent's entry point, which {@code boot.PreMain} calls. */
package dev.redflag.agent;
