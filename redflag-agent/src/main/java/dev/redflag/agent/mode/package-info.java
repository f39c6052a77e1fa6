/**
 * Control of the production detectors. The package {@code reweave} serves those that add and remove
 * hooks.
 */
package dev.redflag.agent.mode;
