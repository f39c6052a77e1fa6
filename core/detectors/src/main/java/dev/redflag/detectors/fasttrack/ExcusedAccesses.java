package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.AtomicAccesses;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.runtime.thread.ThreadState;
import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.ReservedStackAccess;
import org.jspecify.annotations.NullMarked;

/** The history of the accesses at {@linkplain ExcusedSites excused sites}. */
@NullMarked
final class ExcusedAccesses {
  /*
   * FastTrack keeps one access in place of several, because any race on a variable will do. That
   * fails if the race of the kept access is then suppressed. So an excused access never enters the
   * shadow words, which makes FastTrack precise for all other accesses. It is kept beside the atomic
   * accesses instead, under their protocol, and replaces only earlier ones of its own site. An
   * access reports one race, so it prefers one that no rule excuses.
   */

  /** The elements of an array that can have such a history. It costs more than their words. */
  private static final int MAX_LOCATIONS = 4_096;

  /** Marks the word of a write. No epoch has this bit. */
  private static final long WRITE = Epoch.SHARED;

  private ExcusedAccesses() {}

  /** Returns true if an access belongs in this history. */
  @ForceInline
  static boolean includes(int site, long slot) {
    return ExcusedSites.contains(site) && Slot.ordinal(slot) < MAX_LOCATIONS;
  }

  /** Records an access. Returns false if the thread has already made it in its present epoch. */
  static boolean tryRecord(
      ThreadState t, AtomicAccesses all, int site, boolean write, boolean atomic) {
    long word = Epoch.at(t.epoch, site) | (write ? WRITE : 0);
    long[] words = atomic ? all.excusedAtomics : all.excused;
    for (long known : words) { // No other thread removes a word of this epoch.
      if (known == word) {
        return false;
      }
    }
    t.epochUsed = true;
    put(t, all, word, atomic);
    Memory.U.fullFence();
    return true;
  }

  @ReservedStackAccess
  private static void put(ThreadState t, AtomicAccesses all, long word, boolean atomic) {
    all.lock();
    try {
      long[] words = atomic ? all.excusedAtomics : all.excused;
      int free = words.length;
      for (int i = words.length - 1; i >= 0; i--) {
        boolean isOfSite = ((words[i] ^ word) & (~Epoch.MASK | WRITE)) == 0;
        if (words[i] == Epoch.NONE || (isOfSite && t.knows(words[i] & ~WRITE))) {
          words[i] = Epoch.NONE;
          free = i;
        }
      }
      if (free == words.length) {
        words = Arrays.copyOf(words, Math.max(2, 2 * free));
      }
      words[free] = word;
      if (atomic) {
        all.excusedAtomics = words;
      } else {
        all.excused = words;
      }
    } finally {
      all.unlock();
    }
  }

  /**
   * Returns true if an access races, and leaves the most useful earlier access in {@code t.prior}.
   *
   * @param atomic whether the access cannot race with atomic ones
   * @param hasRace whether {@code t.prior} already holds a race of this access
   */
  @ReservedStackAccess
  @DontInline
  static boolean races(
      ThreadState t, AtomicAccesses all, int site, boolean write, boolean atomic, boolean hasRace) {
    int best = hasRace ? rank(site, t.prior.word) : 0;
    all.lock();
    try {
      best = findBetter(t, all.excused, site, write, best);
      return (atomic ? best : findBetter(t, all.excusedAtomics, site, write, best)) > 0;
    } finally {
      all.unlock();
    }
  }

  /** Leaves a racing access of a higher rank in {@code t.prior}, and returns the highest rank. */
  private static int findBetter(ThreadState t, long[] words, int site, boolean write, int known) {
    int best = known;
    for (long marked : words) {
      long word = marked & ~WRITE;
      boolean wasWrite = word != marked;
      if (word != Epoch.NONE && (write || wasWrite) && !t.knows(word) && rank(site, word) > best) {
        best = rank(site, word);
        t.prior.set(word, wasWrite);
      }
    }
    return best;
  }

  /** Twins may still report an excused race, most likely if it involves no second excused site. */
  private static int rank(int site, long earlier) {
    int other = Epoch.site(earlier);
    if (!ExcusedSites.excuses(site, other)) {
      return 3;
    }
    return (other == site || !ExcusedSites.contains(other)) ? 2 : 1;
  }
}
