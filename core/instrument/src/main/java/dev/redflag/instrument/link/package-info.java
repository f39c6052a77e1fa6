/**
 * Relocation. The emitters write placeholders for all numbers that differ between JVMs, and linking
 * replaces them in the constant pool.
 */
@NullMarked
package dev.redflag.instrument.link;

import org.jspecify.annotations.NullMarked;
