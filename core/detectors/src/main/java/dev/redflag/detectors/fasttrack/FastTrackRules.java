package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * The read and write rules of FastTrack, in the order of figure 3 of the paper (Flanagan and
 * Freund, CACM 2010). The synchronization rules of figure 4 are in {@code HappensBeforeDetector}.
 *
 * <pre>
 * paper     here
 * x         (base, slot, side), see Detector.read
 * W_x       w, the write word
 * R_x       r, the read word; if it is a vector clock, the word is SHARED and the vector is in
 *           SharedReaders
 * E_t       Epoch.at(t.epoch, site)
 * e ≼ C_t   happensBefore(e, t)
 * assert    a failed assertion is a race: the earlier access is noted in t.prior, and the rule
 *           still updates the state
 * </pre>
 *
 * <p>{@link #read} and {@link #write} run under the location's lock and are correct for every
 * access. All other paths of this package are shortcuts with the same effect. If both assertions of
 * a write fail, the earlier write is reported.
 */
@NullMarked
final class FastTrackRules {
  private FastTrackRules() {}

  /**
   * [FT READ SAME EPOCH]: if R_x = E_t then skip.
   *
   * <p>Two more cases are skipped. If R_x(t) = C_t(t), a write that races with this read also races
   * with the recorded one. If W_x = E_t, it also races with that write.
   */
  @ForceInline
  static boolean isSameEpochRead(ThreadState t, long w, long r) {
    return t.hasRead(w, r);
  }

  /** Applies the other read rules. Returns whether the read races. */
  static boolean read(ThreadState t, Object base, long slot, Object side, int site, long w) {
    boolean race = racesWithWrite(t, w); // all three rules: assert W_x ≼ C_t
    long now = Epoch.at(t.epoch, site);
    while (true) { // repeats if a reader without the lock has changed R_x
      long r = ShadowWords.readWord(base, slot);
      if (Epoch.isShared(r)) {
        // [FT READ SHARED]: if R_x ∈ VC then R_x(t) := C_t(t)
        SharedReaders.put(t, slot, side, site, now);
        return race;
      } else if (happensBefore(r, t)) {
        // [FT READ EXCLUSIVE]: if R_x ∈ Epoch and R_x ≼ C_t then R_x := E_t
        if (ShadowWords.tryReplaceReadWord(base, slot, r, now)) {
          return race;
        }
      } else {
        // [FT READ SHARE]: let c@u = R_x; R_x := ⊥[t ↦ C_t(t), u ↦ c]
        SharedReaders.create(slot, side, site, r, now);
        if (ShadowWords.tryReplaceReadWord(base, slot, r, Epoch.SHARED)) {
          return race;
        }
      }
    }
  }

  /** [FT WRITE SAME EPOCH]: if W_x = E_t then skip. */
  @ForceInline
  static boolean isSameEpochWrite(ThreadState t, long w) {
    return t.isPresent(w);
  }

  /**
   * Applies the other write rules. Returns whether the write races. Both rules end with W_x := E_t,
   * which the caller performs by unlocking the location with that epoch.
   */
  static boolean write(ThreadState t, Object base, long slot, Object side, int site, long w) {
    long r = ShadowWords.readWord(base, slot);
    if (!Epoch.isShared(r)) {
      // [FT WRITE EXCLUSIVE]: assert W_x ≼ C_t; assert R_x ≼ C_t
      return racesWithWrite(t, w) || racesWithRead(t, r);
    }
    // [FT WRITE SHARED]: assert W_x ≼ C_t; assert R_x ⊑ C_t; R_x := ⊥
    boolean race =
        racesWithWrite(t, w) || racesWithReads(t, SharedReaders.get(r, slot, side, site));
    SharedReaders.clear(r, slot, side, site);
    ShadowWords.clearReadWord(base, slot);
    return race;
  }

  /** Returns whether "assert W_x ≼ C_t" fails. */
  static boolean racesWithWrite(ThreadState t, long w) {
    return happensBefore(w, t) ? false : t.prior.set(w, /* isWrite= */ true);
  }

  /** Returns whether "assert R_x ≼ C_t" fails for a read epoch. */
  static boolean racesWithRead(ThreadState t, long r) {
    return happensBefore(r, t) ? false : t.prior.set(r, /* isWrite= */ false);
  }

  /** Returns whether "assert R_x ⊑ C_t" fails for the entries of a read vector. */
  static boolean racesWithReads(ThreadState t, long[] reads) {
    for (long r : reads) {
      if (racesWithRead(t, r)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether e ≼ C_t. The minimal epoch happens before everything. */
  @ForceInline
  static boolean happensBefore(long e, ThreadState t) {
    return e == Epoch.NONE || t.knows(e);
  }
}
