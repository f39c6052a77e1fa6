package dev.redflag.detectors.eraser;

import dev.redflag.detectors.racetrack.LockSetTable;
import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.FastPath;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.CheckedRanges;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * Eraser (Savage and others, TOCS 1997): a variable that several threads use must be protected by
 * one lock throughout. Imprecise both ways: it knows no order but that of locks, so that it reports
 * what fork, join, barriers or waiting order; and it misses what races while a variable is thought
 * to be initialized by one thread or only read.
 *
 * <p>A location's first word is an {@link EraserWord}, which changes by compare-and-set. The second
 * one serves only warnings, and is written without synchronization. Its halves hold the accesses of
 * the latest thread and of the other one, each as twice the site, plus one for a write.
 */
@NullMarked
public final class EraserDetector extends Detector implements FastPath {
  private final LockSetTable locksets = new LockSetTable();

  /** The clock of the latest thread that has recorded an access with each id. */
  private final int[] clocks = new int[Epoch.MAX_THREAD + 1];

  @Override
  public String name() {
    return "eraser";
  }

  @Override
  public ShadowLayout layout() {
    return ShadowLayout.WORDS;
  }

  @Override
  @ForceInline
  public boolean isRedundantRead(ThreadState t, long state, long accesses) {
    return EraserWord.ignoresRead(state, t.epoch);
  }

  @Override
  @ForceInline
  public boolean isRedundantWrite(ThreadState t, long state) {
    return EraserWord.ignoresWrite(state, t.epoch);
  }

  /** A checked range holds only redundant accesses, and ends when an element becomes shared. */
  @Override
  public boolean ignoresRepeatedRanges() {
    return true;
  }

  /** An access that was checked with some locks must be checked again with fewer. */
  @Override
  public boolean recordsEveryAccess() {
    return false;
  }

  @Override
  public boolean read(ThreadState t, Object base, long slot, Object side, int site) {
    return access(t, base, slot, side, site, false);
  }

  @Override
  public boolean write(ThreadState t, Object base, long slot, Object side, int site) {
    return access(t, base, slot, side, site, true);
  }

  @Override
  @ForceInline
  public boolean tryRecordOwnField(
      ThreadState t, Object target, long slot, int site, boolean write) {
    return isOwnOrVirgin(t, Memory.U.getLong(target, Slot.writeOffset(slot)))
        && Stacks.trySkip(t, site)
        && tryOwn(t, target, slot, site, write);
  }

  @Override
  @ForceInline
  public boolean tryRecordOwnElement(
      ThreadState t, TableShadow shadow, int index, int site, boolean write) {
    long[] words = index >= 0 && index < shadow.length() ? shadow.words(index) : null;
    return words != null
        && !shadow.isStale()
        && tryRecordOwnField(t, words, TableShadow.slot(index), site, write);
  }

  @Override
  public int run(ThreadState t, TableShadow shadow, int from, int to, int site, boolean write) {
    boolean hasChanged = false;
    int i = from;
    for (; i < to; i++) {
      if (!isRedundantAccess(t, shadow, i, write)) {
        if (!shadow.hasRoom(i) || !tryOwn(t, shadow.base(i), TableShadow.slot(i), site, write)) {
          break;
        }
        hasChanged = true;
      }
    }
    if (hasChanged) {
      Stacks.remember(t, site);
    }
    CheckedRanges.add(t, shadow, from, i, write);
    return i;
  }

  private boolean access(
      ThreadState t, Object base, long slot, Object side, int site, boolean write) {
    for (; ; ) {
      long state = Memory.U.getLongVolatile(base, Slot.writeOffset(slot));
      if (write ? isRedundantWrite(t, state) : isRedundantRead(t, state, 0)) {
        return false;
      }
      if (isOwnOrVirgin(t, state)) {
        if (tryOwn(t, base, slot, site, write)) {
          Stacks.remember(t, site);
          return false;
        }
        continue;
      }
      long accesses = Memory.U.getLong(base, Slot.readOffset(slot));
      long next = tryShare(t, base, slot, state, accesses, access(site, write));
      if (next != EraserWord.VIRGIN) {
        if (!EraserWord.isShared(state) && side instanceof TableShadow shadow) {
          CheckedRanges.drop(shadow);
        }
        return EraserWord.isReported(next) && suspect(t, state, accesses, write);
      }
    }
  }

  @ForceInline
  private static boolean isOwnOrVirgin(ThreadState t, long state) {
    return state == EraserWord.VIRGIN || state == EraserWord.exclusive(t.epoch, false);
  }

  /** Records a location's first access, or the first write of its owner. */
  @ForceInline
  private boolean tryOwn(ThreadState t, Object base, long slot, int site, boolean write) {
    long state = Memory.U.getLong(base, Slot.writeOffset(slot));
    if (!isOwnOrVirgin(t, state)) {
      return false;
    }
    // The access is stored first, so that a thread that sees the state finds a site.
    Memory.U.putLong(base, Slot.readOffset(slot), access(site, write));
    long next = EraserWord.exclusive(useEpoch(t), write);
    return Memory.U.compareAndSetLong(base, Slot.writeOffset(slot), state, next);
  }

  /** Eraser's figure 4 from the second thread on. Returns the new state, or Virgin for a retry. */
  private long tryShare(
      ThreadState t, Object base, long slot, long state, long accesses, int access) {
    boolean wasShared = EraserWord.isShared(state);
    int held = locksets.index(t.locks, writes(access));
    int lockset = wasShared ? locksets.intersect(EraserWord.lockset(state), held) : held;
    boolean modified = writes(access) || (wasShared && EraserWord.isModified(state));

    int latest = (int) accesses;
    int other = (int) (accesses >>> Integer.SIZE);
    int otherThread = EraserWord.otherThread(state);
    if (!wasShared || EraserWord.latestThread(state) != t.number) {
      if (!wasShared || otherThread == t.number || writes(latest) || !writes(other)) {
        other = latest;
        otherThread = EraserWord.latestThread(state);
      }
      latest = access;
    } else if (writes(access) && !writes(latest)) {
      latest = access;
    }

    long next =
        EraserWord.shared(locksets.isEmpty(lockset) ? 0 : lockset, modified, t.number, otherThread);
    if (next != state || latest != (int) accesses) {
      useEpoch(t);
      if (!Memory.U.compareAndSetLong(base, Slot.writeOffset(slot), state, next)) {
        return EraserWord.VIRGIN;
      }
      Memory.U.putLong(base, Slot.readOffset(slot), ((long) other << Integer.SIZE) | latest);
      Stacks.remember(t, access >>> 1);
    }
    return next;
  }

  /** Names an access of another thread, and for a read prefers a write. */
  private boolean suspect(ThreadState t, long state, long accesses, boolean write) {
    int access = (int) accesses;
    int thread = EraserWord.latestThread(state);
    int other = (int) (accesses >>> Integer.SIZE);
    if (EraserWord.isShared(state)
        && EraserWord.otherThread(state) != t.number
        && (thread == t.number || (!write && !writes(access) && writes(other)))) {
      access = other;
      thread = EraserWord.otherThread(state);
    }
    long word = Epoch.at(Epoch.of(thread, clocks[thread]), access >>> 1);
    return t.prior.suspect(word, writes(access), 0, null);
  }

  @ForceInline
  private long useEpoch(ThreadState t) {
    if (clocks[t.number] != Epoch.clock(t.epoch)) {
      clocks[t.number] = Epoch.clock(t.epoch);
    }
    return t.useEpoch();
  }

  private static int access(int site, boolean write) {
    return 2 * site + (write ? 1 : 0);
  }

  private static boolean writes(int access) {
    return (access & 1) != 0;
  }
}
