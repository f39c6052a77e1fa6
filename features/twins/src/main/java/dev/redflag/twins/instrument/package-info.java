/** Instrumentation of the project, of mocks and of containers, for tests that run as twins. */
@NullMarked
package dev.redflag.twins.instrument;

import org.jspecify.annotations.NullMarked;
