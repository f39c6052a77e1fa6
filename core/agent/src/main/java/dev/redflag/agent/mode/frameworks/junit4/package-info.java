/** The adapter of JUnit 3 and 4. */
@NullMarked
package dev.redflag.agent.mode.frameworks.junit4;

import org.jspecify.annotations.NullMarked;
