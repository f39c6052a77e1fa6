/** The terms of a schedule file, which both its reader and the scheduler use. */
@NullMarked
package dev.redflag.runtime.mode.replay;

import org.jspecify.annotations.NullMarked;
