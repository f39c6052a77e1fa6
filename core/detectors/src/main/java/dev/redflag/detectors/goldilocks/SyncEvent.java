package dev.redflag.detectors.goldilocks;

/**
 * A synchronization event as a rule on locksets: where {@code from} is a member, {@code to} becomes
 * one. Events form one list in the order in which they happened; a permit walks it from where it
 * stands. A retraction is a rule too: {@code from} is the {@link Release} that it takes back.
 */
final class SyncEvent {
  final Object from;
  final Object to;

  /** Position in the list, from 1; 0 for its head, which is no event. */
  final long number;

  /** The next event; set once, under the list's lock. */
  volatile SyncEvent next;

  SyncEvent(Object from, Object to, long number) {
    this.from = from;
    this.to = to;
    this.number = number;
  }
}
