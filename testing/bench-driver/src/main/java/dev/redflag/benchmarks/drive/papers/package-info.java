/** {@code ./bench --paper}: the main experiment of each paper, beside the paper's figures. */
@NullMarked
package dev.redflag.benchmarks.drive.papers;

import org.jspecify.annotations.NullMarked;
