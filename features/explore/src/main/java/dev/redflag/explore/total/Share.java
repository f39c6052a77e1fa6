package dev.redflag.explore.total;

/**
 * The time that one test gets.
 *
 * @param searchMillis the time for its search; 0 if it is left out of this run
 * @param leftMillis what is left of the total, which also ends the confirmation of a failure
 */
public record Share(long searchMillis, long leftMillis) {}
