/** The Gradle plugin, with the id {@code dev.redflag}. */
@NullMarked
package dev.redflag.gradle;

import org.jspecify.annotations.NullMarked;
