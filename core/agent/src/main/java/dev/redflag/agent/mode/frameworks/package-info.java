/** Connects the test frameworks to the features. Each subpackage adapts one framework. */
@NullMarked
package dev.redflag.agent.mode.frameworks;

import org.jspecify.annotations.NullMarked;
