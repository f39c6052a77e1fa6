/** Compiles the base revision of a change, and compares its classes with the present ones. */
@NullMarked
package dev.redflag.scan.change;

import org.jspecify.annotations.NullMarked;
