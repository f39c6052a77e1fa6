/** The values that the runs of a fleet exchange with their store. */
package dev.redflag.fleet;
