/** What instrumented code needs while tests run as twins. */
@NullMarked
package dev.redflag.runtime.mode.twins;

import org.jspecify.annotations.NullMarked;
