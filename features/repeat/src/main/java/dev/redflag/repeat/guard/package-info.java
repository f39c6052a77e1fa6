/** Records the effects of the ordinary run, and keeps repetitions within the {@link Rule}. */
@NullMarked
package dev.redflag.repeat.guard;

import org.jspecify.annotations.NullMarked;
