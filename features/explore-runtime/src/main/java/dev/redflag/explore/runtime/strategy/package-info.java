/** The ways to choose the next thread. */
@NullMarked
package dev.redflag.explore.runtime.strategy;

import org.jspecify.annotations.NullMarked;
