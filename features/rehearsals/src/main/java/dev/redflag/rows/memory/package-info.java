/** Keeps the values of a rehearsal out of the collections, fields and caches of the program. */
@NullMarked
package dev.redflag.rows.memory;

import org.jspecify.annotations.NullMarked;
