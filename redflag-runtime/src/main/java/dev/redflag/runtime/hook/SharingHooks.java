package dev.redflag.runtime.hook;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.site.ClassUse;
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
 * Notices that two threads use one instance, or the static state, of a class that synchronizes. The
 * detector cannot show that: such a class often has only final fields, and a lone thread records
 * nothing.
 *
 * <p>The <em>user</em> of an instance is the id of the thread that has created or last used it.
 * Once a second thread comes, it is a negative mark that holds until the next test starts, so a
 * shared instance is written only about twice per test.
 */
@NullMarked
public final class SharingHooks {
  private SharingHooks() {}

  /** Runs at the start of an instance method, which has loaded the user of its receiver. */
  @ForceInline
  public static void onUse(Object instance, int user, int classId) {
    if (!isKnown(user)) {
      onUse(instance, classId);
    }
  }

  /** Runs before the code of another class accesses a field of an instance. */
  @DontInline
  public static void onUse(@Nullable Object instance, int classId) {
    try {
      ClassUse use = ClassUse.withId(classId);
      long offset = (instance == null || !use.hasUserField) ? -1 : use.userOffset(instance);
      int user = offset < 0 ? 0 : Memory.U.getInt(instance, offset);
      if (offset >= 0 && !isKnown(user)) {
        Memory.U.putInt(instance, offset, nextUser(use, user));
      }
    } catch (StackOverflowError | OutOfMemoryError e) {
      // The next use records it.
    }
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
      int user = use.staticUser;
      if (!isKnown(user)) {
        use.staticUser = nextUser(use, user);
      }
    } catch (StackOverflowError | OutOfMemoryError e) {
      // The next use records it.
    }
  }

  @ForceInline
  private static boolean isKnown(int user) {
    return user == Threads.currentId() || user == ~RunningTests.started();
  }

  private static int nextUser(ClassUse use, int user) {
    if (user <= 0) {
      return Threads.currentId();
    }
    record(Threads.current(), use);
    TestThreads.onSignal(Threads.current());
    return ~RunningTests.started();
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
      use.addSharing(blamed == null ? null : blamed.name());
      use.lastTest = test;
    }
  }
}
