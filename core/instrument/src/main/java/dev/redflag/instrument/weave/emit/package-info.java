/**
 * What all emitters share: the method being instrumented, its extra locals and sites, and the hook
 * descriptors.
 */
package dev.redflag.instrument.weave.emit;
