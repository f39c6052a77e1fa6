/**
 * The ways to instrument a program, each an {@link dev.redflag.agent.mode.AgentMode}, and the
 * {@link dev.redflag.agent.mode.FeatureModule} through which a feature registers itself.
 */
package dev.redflag.agent.mode;
