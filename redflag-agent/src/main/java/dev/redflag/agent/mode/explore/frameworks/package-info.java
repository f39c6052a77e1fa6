/** Identifies, launches and repeats the tests of JUnit and TestNG, through reflection. */
@NullMarked
package dev.redflag.agent.mode.explore.frameworks;

import org.jspecify.annotations.NullMarked;
