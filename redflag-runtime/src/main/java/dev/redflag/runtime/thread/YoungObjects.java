package dev.redflag.runtime.thread;

import dev.redflag.runtime.memory.Memory;
import java.lang.ref.WeakReference;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The last few arrays and JDK objects that a thread has allocated. Only that thread accesses it.
 *
 * <p>Until the thread's next release, accesses to such an object are not recorded. Another thread
 * can obtain the reference in two ways. If it synchronizes with that release or a later one, all
 * those accesses happen before its own. Otherwise it races on the reference, and that race is
 * reported. Most objects die young, and then never need an entry in an identity table.
 *
 * <p>The objects are held through one weak reference, so that none outlives a collection because of
 * Redflag. An object that is forgotten is checked like any other.
 */
@NullMarked
public final class YoungObjects {
  private static final int SIZE = 8;

  /** An object that is used this much more than its size is better served by the fast path. */
  private static final int SPARE_ACCESSES = 256;

  private static final WeakReference<@Nullable Object[]> NONE = new WeakReference<>(null);

  /** Never reset. The thread that loads a class sets it before any code of that class can run. */
  private static boolean disabled;

  private WeakReference<@Nullable Object[]> objects = NONE;
  private final long[] births = new long[SIZE];
  private final int[] accessesLeft = new int[SIZE];
  private int newest;

  private YoungObjects() {}

  /** Records all accesses from now on, because a reference may be published without a race. */
  public static void disable() {
    disabled = true;
  }

  /** Notes an object that the thread has just allocated; the length is 0 unless it is an array. */
  public static void add(ThreadState t, Object object, int length) {
    if (disabled || t.isAlone() || t.inRuntime) {
      return;
    }
    YoungObjects young = t.young;
    if (young == null) {
      young = new YoungObjects();
      t.young = young;
    }
    @Nullable Object[] held = young.objects.get();
    if (held == null) {
      held = new Object[SIZE];
      young.objects = new WeakReference<>(held);
    }
    int i = (young.newest + 1) & (SIZE - 1);
    t.epochUsed = true; // The next release must end the epoch.
    young.births[i] = t.epoch;
    young.accessesLeft[i] = SPARE_ACCESSES + Math.min(length, 1 << 30);
    held[i] = object;
    young.newest = i;
  }

  /**
   * Returns true if an access to an object needs no record, and counts it. An object that has a
   * shadow also has an identity hash, which rules it out without a search.
   */
  boolean covers(ThreadState t, Object object) {
    return t.isPresent(births[newest]) && Memory.seemsUnhashed(object) && search(t, object);
  }

  @DontInline
  @SuppressWarnings("ReferenceEquality")
  private boolean search(ThreadState t, Object object) {
    @Nullable Object[] held = objects.get();
    for (int age = 0; held != null && age < SIZE; age++) {
      int i = (newest - age) & (SIZE - 1);
      if (held[i] == object) {
        if (disabled || accessesLeft[i] == 0 || !t.isPresent(births[i])) {
          return false;
        }
        accessesLeft[i]--;
        return true;
      }
    }
    return false;
  }
}
