package dev.redflag.deep;

/**
 * Something that a deep run has not checked.
 *
 * @param tests how many tests it has cost
 * @param text what was left out and why, and what the user can do
 */
record Gap(long tests, String text) {
  /** The cost of a fault, which comes before every other gap. */
  static final long FAULT = Long.MAX_VALUE;

  /** The cost of tests that nobody has counted. */
  static final long UNCOUNTED = FAULT - 1;
}
