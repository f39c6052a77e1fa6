/** The results of rehearsals: races on database rows. */
@NullMarked
package dev.redflag.analysis.rows;

import org.jspecify.annotations.NullMarked;
