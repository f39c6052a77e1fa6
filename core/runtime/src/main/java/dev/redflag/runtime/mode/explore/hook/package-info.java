/** The code behind {@code java.redflag.ExploreHook}, with one class per kind of operation. */
@NullMarked
package dev.redflag.runtime.mode.explore.hook;

import org.jspecify.annotations.NullMarked;
