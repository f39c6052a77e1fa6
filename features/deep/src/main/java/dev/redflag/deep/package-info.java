/**
 * Runs the steps of {@code redflag deep} for the command and the build plugins, and words their one
 * answer.
 */
@NullMarked
package dev.redflag.deep;

import org.jspecify.annotations.NullMarked;
