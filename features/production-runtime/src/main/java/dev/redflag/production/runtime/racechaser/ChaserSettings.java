package dev.redflag.production.runtime.racechaser;

/**
 * How much a run may spend on waiting.
 *
 * @param maxShare r_max: the share of the run's time, 0 to 1, in which a thread may be waiting
 * @param delayNanos t_delay: how long a thread waits
 * @param leastNanos t_min: how long the run is taken to last at least
 * @param seed from which all chance in the run is made
 */
public record ChaserSettings(double maxShare, long delayNanos, long leastNanos, long seed) {}
