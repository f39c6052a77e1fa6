/** {@code ./bench --suites}: what Redflag costs the test JVMs of public projects. */
@NullMarked
package dev.redflag.benchmarks.drive.suites;

import org.jspecify.annotations.NullMarked;
