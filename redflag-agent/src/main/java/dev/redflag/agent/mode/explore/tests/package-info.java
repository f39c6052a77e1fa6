/** Runs a test of JUnit or TestNG many times, with its set-up and tear-down. */
@NullMarked
package dev.redflag.agent.mode.explore.tests;

import org.jspecify.annotations.NullMarked;
