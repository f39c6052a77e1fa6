/** Explains a failed schedule in the terms of the project. */
@NullMarked
package dev.redflag.explore.story;

import org.jspecify.annotations.NullMarked;
