/** What one method does to fields, locks and JDK objects, as far as its own code shows. */
@NullMarked
package dev.redflag.instrument.effects;

import org.jspecify.annotations.NullMarked;
