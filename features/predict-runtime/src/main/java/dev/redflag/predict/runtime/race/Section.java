package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.VectorClock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A critical section. Its mutable fields are guarded by the lock of the {@link SectionWindow}. */
@NullMarked
final class Section {
  static final Section[] NONE = {};

  final Timeline owner;
  final LockHistory lock;
  final boolean shared;
  final int site;

  /** The index of the acquire in its thread. */
  final int acquired;

  /** The index of the release; the largest value while the section is open. */
  int released = Integer.MAX_VALUE;

  /** The events that the release depends on, itself included. */
  @Nullable VectorClock releaseClock;

  /** The sections that the thread held after the acquire, this one included. */
  Section[] held = NONE;

  /** The next exclusive section of the same lock. */
  @Nullable Section next;

  /** Whether unobserved code ran in the section. Accessed by the owner only. */
  boolean opaque;

  Section(Timeline owner, LockHistory lock, boolean shared, int site, int acquired) {
    this.owner = owner;
    this.lock = lock;
    this.shared = shared;
    this.site = site;
    this.acquired = acquired;
  }
}
