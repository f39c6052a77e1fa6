/** The results of the static scan. */
@NullMarked
package dev.redflag.analysis.scan;

import org.jspecify.annotations.NullMarked;
