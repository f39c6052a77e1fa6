/** A second pass that shows which threads use the project's classes that synchronize. */
@NullMarked
package dev.redflag.instrument.sharing;

import org.jspecify.annotations.NullMarked;
