/** Additional hooks for the JDK libraries that are instrumented like application classes. */
@NullMarked
package dev.redflag.instrument.library;

import org.jspecify.annotations.NullMarked;
