/**
 * The ways to instrument a program. Each has an {@link dev.redflag.agent.mode.AgentMode} in its own
 * package. The package {@code reweave} serves the modes that add and remove hooks.
 */
package dev.redflag.agent.mode;
