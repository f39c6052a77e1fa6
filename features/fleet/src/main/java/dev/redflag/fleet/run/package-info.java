/**
 * One run of a command in a fleet: it gets an assignment, carries it out, and uploads the result.
 */
package dev.redflag.fleet.run;
