/**
 * The static scan: it walks the code from each operation, and compares the locks of the accesses.
 */
@NullMarked
package dev.redflag.scan;

import org.jspecify.annotations.NullMarked;
