/**
 * What the Maven and Gradle plugins share: options, the directories of test runs, and the report of
 * a build.
 */
@NullMarked
package dev.redflag.build;

import org.jspecify.annotations.NullMarked;
