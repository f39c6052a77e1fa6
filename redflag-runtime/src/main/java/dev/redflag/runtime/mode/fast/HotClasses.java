package dev.redflag.runtime.mode.fast;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.race.AssumedOrder;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Retires the hook at the uses of a hot class, which would otherwise run in every call of a static
 * method or constructor. From then on, every thread is {@linkplain AssumedOrder assumed} to have
 * used the class, so the edge from its initializer is never missing.
 */
@NullMarked
public final class HotClasses {
  /** RaceTrack's thread sets do not say which earlier access a warning depends on. */
  private static final boolean ENABLED = RuntimeConfig.get().layout() == ShadowLayout.WORDS;

  private static final int USES = RuntimeConfig.get().retireAfter();
  private static final int MAX_CLASSES = 1 << 16;

  @Stable private static final boolean[] RETIRED = new boolean[MAX_CLASSES];

  /** Updated without synchronization. */
  private static final char[] COUNTS = new char[MAX_CLASSES];

  private HotClasses() {}

  /** Returns whether the uses of a class are no longer tracked. */
  @ForceInline
  public static boolean isRetired(int classNumber) {
    return classNumber < MAX_CLASSES && RETIRED[classNumber];
  }

  /** Counts a use of a class, after its hook has run. */
  @ForceInline
  public static void count(int classNumber) {
    if (ENABLED && classNumber < MAX_CLASSES && ++COUNTS[classNumber] > USES) {
      tryRetire(classNumber);
    }
  }

  @DontInline
  private static void tryRetire(int classNumber) {
    COUNTS[classNumber] = 0;
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      ClassRecord record = ClassRecords.classRecord(classNumber);
      VectorClock clock =
          outer || record == null
              ? null
              : joinInitializers(
                  Class.forName(record.name, false, record.loader()), VectorClock.EMPTY);
      if (clock != null) {
        AssumedOrder.add(clock);
        RETIRED[classNumber] = true;
      }
    } catch (ClassNotFoundException e) {
      // A loader that does not find its own class by name: the class keeps its hook.
    } catch (Throwable error) {
      Faults.caught("class use", error);
    } finally {
      t.inRuntime = outer;
    }
  }

  /**
   * Adds the clocks of the initializers of a class and its supertypes to a clock.
   *
   * @return null if an initializer that must precede the use of the class is still running
   */
  private static @Nullable VectorClock joinInitializers(Class<?> c, VectorClock start) {
    VectorClock clock = start;
    ClassRecord record = ClassRecords.classRecord(c);
    if (record != null && record.hasInitializer) {
      if (!record.initialised) {
        return null;
      }
      VectorClock released = record.initialization.clock;
      clock = released == null ? clock : clock.join(released);
    }
    return joinInherited(c, clock);
  }

  private static @Nullable VectorClock joinInherited(Class<?> c, VectorClock start) {
    Class<?> superclass = c.getSuperclass();
    VectorClock clock = superclass == null ? start : joinInitializers(superclass, start);
    for (Class<?> type : c.getInterfaces()) {
      if (clock != null) {
        // Only an interface with default methods is initialized with its implementations.
        ClassRecord record = ClassRecords.classRecord(type);
        clock =
            record != null && record.hasDefaultMethods
                ? joinInitializers(type, clock)
                : joinInherited(type, clock);
      }
    }
    return clock;
  }
}
