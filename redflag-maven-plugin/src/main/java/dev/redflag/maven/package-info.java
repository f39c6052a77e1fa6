/** The Maven plugin. */
@NullMarked
package dev.redflag.maven;

import org.jspecify.annotations.NullMarked;
