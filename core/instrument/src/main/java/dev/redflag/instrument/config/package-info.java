/**
 * What to instrument and how: scope, optimizations, the tables of JDK calls, and the coverage that
 * results.
 */
package dev.redflag.instrument.config;
