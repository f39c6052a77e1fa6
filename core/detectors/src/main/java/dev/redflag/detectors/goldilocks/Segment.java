package dev.redflag.detectors.goldilocks;

import java.lang.ref.WeakReference;
import java.util.Arrays;

/**
 * A stretch of the list of synchronization events, and the permits that may stand in it. Members
 * are added and taken under the segment's monitor.
 */
final class Segment {
  /** The number of its first event. */
  final long first;

  /** The stretch after this one, or null for the last. Guarded by the list's lock. */
  Segment next;

  private WeakReference<?>[] members = new WeakReference<?>[16];
  private int size;

  /** Whether the members were taken: a later one belongs to the next segment. */
  private boolean taken;

  Segment(long first) {
    this.first = first;
  }

  /** Adds a member; returns false where the members were taken already. */
  synchronized boolean add(WeakReference<?> member) {
    if (taken) {
      return false;
    }
    if (size == members.length) {
      members = Arrays.copyOf(members, size << 1);
    }
    members[size++] = member;
    return true;
  }

  /** Takes all members; from now on none is added. */
  synchronized WeakReference<?>[] take() {
    taken = true;
    WeakReference<?>[] all = Arrays.copyOf(members, size);
    members = null;
    return all;
  }
}
