/**
 * Inserts hooks into a class, with one emitter per bytecode construct. The emitters read the plan
 * of each method.
 */
package dev.redflag.instrument.weave;
