/**
 * What all modes need from the JVM: module access, initialized runtime classes, agent threads and
 * the shutdown sequence.
 */
package dev.redflag.agent.lifecycle;
