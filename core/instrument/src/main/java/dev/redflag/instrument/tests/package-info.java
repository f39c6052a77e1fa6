/** Hooks in test frameworks. */
@NullMarked
package dev.redflag.instrument.tests;

import org.jspecify.annotations.NullMarked;
