/** A class as Redflag received it, and the hooks that features request for it. */
@NullMarked
package dev.redflag.instrument.pipeline;

import org.jspecify.annotations.NullMarked;
