package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.explore.runtime.schedule.Settings;
import dev.redflag.runtime.thread.ThreadState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Decides which enum constants of a test get another hash code in each schedule. They outlive the
 * schedule, and so may a hash table that contains them. A constant therefore keeps its code for
 * good once a class initializer or a set-up has hashed it. Other tables that survive are not known,
 * so a failure after a change of the codes proves nothing until a new JVM repeats it.
 */
public final class ConstantHashes {
  private static volatile Set<String> projectClasses = Set.of();

  /** The constants whose codes a schedule has chosen. Guarded by the {@link SchedulerLock}. */
  private static final List<Enum<?>> CHOSEN = new ArrayList<>();

  private static volatile long salt;
  private static volatile boolean changed;

  private ConstantHashes() {}

  /** Sets the names of the project's classes. The set may grow, and must be thread-safe. */
  public static void setProjectClasses(Set<String> names) {
    projectClasses = names;
  }

  /**
   * Prepares the next schedule of a test.
   *
   * @param next what varies the codes in that schedule
   */
  public static void reset(long next) {
    SchedulerLock.lock();
    try {
      if (next != salt && !CHOSEN.isEmpty()) {
        changed = true;
        for (Enum<?> constant : CHOSEN) {
          IdentityHashes.clear(constant);
        }
        CHOSEN.clear();
      }
      salt = next;

    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Returns true if the code of a constant has ever changed in this JVM. */
  public static boolean hasChanged() {
    return changed;
  }

  /** Returns what varies the code of a constant that a test hashes for the first time. */
  static long saltOf(Enum<?> constant, ProgramThread me, Settings settings) {
    if (isLasting(me, settings) || !isOfProject(constant, me)) {
      return 0;
    }
    SchedulerLock.lock();
    try {
      CHOSEN.add(constant);
      return salt;
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Notes a further use of a constant's code. */
  static void onUse(Enum<?> constant, ProgramThread me, Settings settings) {
    if (isLasting(me, settings)) {
      SchedulerLock.lock();
      try {
        CHOSEN.remove(constant);
      } finally {
        SchedulerLock.unlock();
      }
    }
  }

  private static boolean isLasting(ProgramThread me, Settings settings) {
    return settings.isSetUp() || me.held.isPinned();
  }

  private static boolean isOfProject(Enum<?> constant, ProgramThread me) {
    ThreadState state = me.detectorState();
    boolean outer = state.enterRuntime();
    try {
      return projectClasses.contains(constant.getDeclaringClass().getName());
    } finally {
      state.inRuntime = outer;
    }
  }
}
