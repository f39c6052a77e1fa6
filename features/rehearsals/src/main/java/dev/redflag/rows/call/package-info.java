/** Decides whether a call can be rehearsed, and repeats it in another thread. */
@NullMarked
package dev.redflag.rows.call;

import org.jspecify.annotations.NullMarked;
