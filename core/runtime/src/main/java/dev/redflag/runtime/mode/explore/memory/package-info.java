/** The Java memory model behind stale reads: which older writes a read may still return. */
@NullMarked
package dev.redflag.runtime.mode.explore.memory;

import org.jspecify.annotations.NullMarked;
