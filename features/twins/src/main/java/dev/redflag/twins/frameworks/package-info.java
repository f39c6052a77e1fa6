/** Runs the tests of each framework as twins. */
@NullMarked
package dev.redflag.twins.frameworks;

import org.jspecify.annotations.NullMarked;
