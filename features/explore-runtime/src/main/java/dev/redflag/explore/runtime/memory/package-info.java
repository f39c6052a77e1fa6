/** The Java memory model behind stale reads: which older writes a read may still return. */
@NullMarked
package dev.redflag.explore.runtime.memory;

import org.jspecify.annotations.NullMarked;
