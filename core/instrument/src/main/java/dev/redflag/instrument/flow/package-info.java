/**
 * Control-flow and data-flow analyses of one method. They never modify code, and they know nothing
 * about hooks or optimizations.
 */
package dev.redflag.instrument.flow;
