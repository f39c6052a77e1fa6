package dev.redflag.runtime.mode.fast;

import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.race.AssumedOrder;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.site.ClassInitializers;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.List;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.NullMarked;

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
      List<ClassRecord> initializers =
          outer || record == null ? null : ClassInitializers.findFinished(record);
      if (initializers != null) {
        AssumedOrder.addInitializers(initializers);
        RETIRED[classNumber] = true;
      }
    } catch (Throwable error) {
      Faults.caught(error);
    } finally {
      t.inRuntime = outer;
    }
  }
}
