package dev.redflag.detectors.goldilocks;

/** A release as its sync object remembers it: without its event, which holds all later ones. */
final class Release {
  /** The mark of who released. */
  final Object from;

  final Object to;

  /** That of its event. */
  final long number;

  /**
   * Marks of the last threads that have acquired since. Written and read racily: a thread that
   * finds itself was put there by itself, and one that does not appends an event that changes
   * nothing.
   */
  private Object taker;

  private Object takerBefore;

  Release(Object from, Object to, long number) {
    this.from = from;
    this.to = to;
    this.number = number;
  }

  /** Notes that a thread acquires; whether that may be for the first time since. */
  boolean take(Object thread) {
    if (taker == thread || takerBefore == thread) {
      return false;
    }
    takerBefore = taker;
    taker = thread;
    return true;
  }
}
