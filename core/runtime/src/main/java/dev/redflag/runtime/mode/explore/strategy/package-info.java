/** The ways to choose the next thread. */
@NullMarked
package dev.redflag.runtime.mode.explore.strategy;

import org.jspecify.annotations.NullMarked;
