/** Runs test classes in a JVM that Redflag has started, without a build tool. */
@NullMarked
package dev.redflag.repeat.launch;

import org.jspecify.annotations.NullMarked;
