/**
 * Inserts the scheduling points, and routes everything that blocks or reads a clock to the
 * scheduler. Application classes get this pass before the detector's, so that no thread stops
 * between a detector hook and its access. JDK classes get it afterwards, because the detector's
 * rules name calls that this pass replaces.
 */
@NullMarked
package dev.redflag.explore.instrument;

import org.jspecify.annotations.NullMarked;
