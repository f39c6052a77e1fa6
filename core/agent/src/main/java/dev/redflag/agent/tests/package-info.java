/** Follows the running tests, and fails those that cause a race. It knows no framework. */
@NullMarked
package dev.redflag.agent.tests;

import org.jspecify.annotations.NullMarked;
