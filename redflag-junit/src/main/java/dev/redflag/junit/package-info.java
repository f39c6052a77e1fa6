/** Fails racing tests where no build plugin is used, for example in an IDE. */
@NullMarked
package dev.redflag.junit;

import org.jspecify.annotations.NullMarked;
