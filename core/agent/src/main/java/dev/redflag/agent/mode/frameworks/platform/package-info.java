/** The adapter of the JUnit Platform and its engine Jupiter. */
@NullMarked
package dev.redflag.agent.mode.frameworks.platform;

import org.jspecify.annotations.NullMarked;
