/** The adapter of TestNG. */
@NullMarked
package dev.redflag.agent.mode.frameworks.testng;

import org.jspecify.annotations.NullMarked;
