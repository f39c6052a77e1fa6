package dev.redflag.runtime.hook;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.site.ClassUse;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.sync.SyncTable;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.work.Attribution;
import dev.redflag.runtime.work.RunningTests;
import dev.redflag.runtime.work.TestThreads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Notices that two threads use one instance, or the static state, of a class that is written for
 * several threads. The detector cannot show that: such a class often has only final fields, and a
 * lone thread records nothing.
 *
 * <p>The <em>user</em> of an instance is the thread that has created or last used it. It is stored
 * like a shadow word, with the thread's id in place of the site, and the epoch in which the thread
 * took over. Once the instance counts as shared, it is a negative mark that holds until the next
 * test starts, so it is written only about twice per test.
 */
@NullMarked
public final class SharingHooks {
  private static final int ID_MASK = Epoch.MAX_SITE >>> 1;

  private SharingHooks() {}

  /** Returns the first user of an instance. Its creation precedes every other use. */
  @ForceInline
  public static long creator() {
    return Epoch.at(Epoch.NONE, Threads.currentId() & ID_MASK);
  }

  /** Runs at the start of an instance method, which has loaded the user of its receiver. */
  @ForceInline
  public static void onUse(Object instance, long user, int classId) {
    if (!isKnown(user)) {
      onUse(instance, classId);
    }
  }

  /** Runs before code other than an instance's own methods accesses one of its fields. */
  @DontInline
  public static void onUse(@Nullable Object instance, int classId) {
    try {
      ClassUse use = ClassUse.withId(classId).nearestWithUser();
      long offset = (instance == null || !use.hasUserField) ? -1 : use.userOffset(instance);
      boolean isRecorded = offset < 0;
      while (!isRecorded) { // Two threads that take over at once must not overwrite each other.
        long user = Memory.U.getLongVolatile(instance, offset);
        if (isKnown(user)) {
          return;
        }
        isRecorded = Memory.U.compareAndSetLong(instance, offset, user, nextUser(use, user));
      }
    } catch (StackOverflowError | OutOfMemoryError e) {
      // The next use records it.
    }
  }

  /**
   * Runs before a method reference calls the concurrent object that it has captured from a class.
   */
  @DontInline
  public static void onCapturedUse(@Nullable Object captured, int classId) {
    try {
      ClassUse use = ClassUse.withId(classId);
      if (captured != null && !use.isShared()) {
        onSyncUse(Threads.current(), SyncTable.OBJECTS.get(captured), use);
      }
    } catch (StackOverflowError | OutOfMemoryError e) {
      // The next use records it.
    }
  }

  /**
   * Notes the use of a sync object of a class, and returns true if another thread has used it last.
   */
  static boolean onSyncUse(ThreadState t, SyncObject sync, ClassUse use) {
    if (Math.abs(sync.user) == Threads.currentId()) {
      return false;
    }
    boolean isOwn = OwnThreads.isOwn(t);
    // Of two first users, one must see the other.
    int user = sync.swapUser(isOwn ? Threads.currentId() : -Threads.currentId());
    if (user > 0 || (user < 0 && isOwn)) {
      record(t, use);
    }
    return user != 0;
  }

  /** Runs before code uses the static state of a class. */
  @ForceInline
  public static void onStaticUse(int classId) {
    ClassUse use = ClassUse.withId(classId);
    if (!isKnown(use.staticUser)) {
      changeStaticUser(use);
    }
  }

  @DontInline
  private static void changeStaticUser(ClassUse use) {
    try {
      synchronized (use) { // Two first users must not overwrite each other.
        long user = use.staticUser;
        if (!isKnown(user)) {
          use.staticUser = nextUser(use, user);
        }
      }
    } catch (StackOverflowError | OutOfMemoryError e) {
      // The next use records it.
    }
  }

  @ForceInline
  private static boolean isKnown(long user) {
    return Epoch.site(user) == (Threads.currentId() & ID_MASK) || user == ~RunningTests.started();
  }

  /**
   * Requests that follow each other, and the thread of a timeout, hand an instance over but do not
   * share it.
   */
  private static long nextUser(ClassUse use, long user) {
    ThreadState t = Threads.current();
    if (user > 0) {
      TestThreads.onSignal(t);
    }
    if (user > 0 && (!t.knows(user) || OwnThreads.isOwn(t))) {
      record(t, use);
      return ~RunningTests.started();
    }

    if (t.isAlone()) {
      return creator();
    }
    return creator() | t.useEpoch();
  }

  /**
   * Records that a class is shared. A lone thread has only found what an earlier test has shared.
   */
  static void record(ThreadState t, ClassUse use) {
    int test = RunningTests.started();
    boolean isOfEarlierTest = t.isAlone() && use.isShared();
    if (use.lastTest != test && !isOfEarlierTest) {
      TestCase sole = RunningTests.sole();
      TestCase blamed = sole == null ? Attribution.likelyTest(t) : sole;
      if (blamed != null) {
        blamed.whole().contacts.sharedAClass = true;
      }
      use.addSharing(blamed == null ? null : blamed.name());
      use.lastTest = test;
    }
  }
}
