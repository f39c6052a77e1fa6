/** Finds the methods and fields that have changed since a Git revision. */
@NullMarked
package dev.redflag.scan.change;

import org.jspecify.annotations.NullMarked;
