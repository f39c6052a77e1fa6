/**
 * A second pass over instrumented classes, which reports the allocations at selected sites. It runs
 * only if a setting names such a site.
 */
package dev.redflag.instrument.allocation;
