/** The results of schedule exploration, and the files from which a schedule is replayed. */
@NullMarked
package dev.redflag.analysis.explore;

import org.jspecify.annotations.NullMarked;
