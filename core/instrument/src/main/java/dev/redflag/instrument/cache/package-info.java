/** The disk cache of instrumented classes. */
@NullMarked
package dev.redflag.instrument.cache;

import org.jspecify.annotations.NullMarked;
