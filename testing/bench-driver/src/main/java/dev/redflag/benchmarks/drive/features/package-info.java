/** {@code ./bench --features}: what each feature costs through each of its interfaces. */
@NullMarked
package dev.redflag.benchmarks.drive.features;

import org.jspecify.annotations.NullMarked;
