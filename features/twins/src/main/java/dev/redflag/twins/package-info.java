/** Runs each test in two threads at once, and reports the races on what the product shares. */
@NullMarked
package dev.redflag.twins;

import org.jspecify.annotations.NullMarked;
