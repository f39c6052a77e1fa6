/** Follows the tests of JUnit and TestNG, and fails those that cause a race. */
@NullMarked
package dev.redflag.agent.tests;

import org.jspecify.annotations.NullMarked;
