/** Turns what a detector finds into race records, and counts repetitions. */
package dev.redflag.runtime.race;
