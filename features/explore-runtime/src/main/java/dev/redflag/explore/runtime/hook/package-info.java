/** The code behind {@code java.redflag.ExploreHook}, with one class per kind of operation. */
@NullMarked
package dev.redflag.explore.runtime.hook;

import org.jspecify.annotations.NullMarked;
