/** Fast mode: decides when retired sites are re-armed, within a budget. */
package dev.redflag.agent.mode.fast;
