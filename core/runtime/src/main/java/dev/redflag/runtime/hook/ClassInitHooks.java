package dev.redflag.runtime.hook;

import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.site.ClassInitializers;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.UnorderedUses;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.thread.CallbackOrder;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.ArrayList;
import java.util.List;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The happens-before edge from the end of a class initializer to each use of the class (JLS
 * 12.4.2). A thread acquires the edge once per class, and remembers that in a bit set.
 */
@NullMarked
public final class ClassInitHooks {
  private static final Detector DETECTOR = Detectors.installed();
  private static final boolean ON = DETECTOR != null && DETECTOR.has(Capability.SYNCHRONIZATION);

  private ClassInitHooks() {}

  /** Runs at the end of a class initializer. */
  public static void initializerEnding(int classNumber) {
    if (!ON) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      ClassRecord record = recordOf(classNumber);
      CallbackOrder callbacks = t.jdk.callbacks;
      t.jdk.callbacks = null; // This release hands nothing over.
      DETECTOR.release(t, record.initialization, EdgeKind.EDGE);
      t.jdk.callbacks = callbacks;
      record.initialised = true;
      recordFirstUse(t, classNumber);
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }

  /** Runs when the current thread uses a class. */
  @ForceInline
  public static void classUsed(int classNumber) {
    if (ON && !UnorderedUses.has(classNumber)) {
      classUsed(classNumber, Threads.current());
    }
  }

  /** Runs when a thread uses a class, in a method that has the thread's state. */
  @ForceInline
  public static void classUsed(int classNumber, ThreadState t) {
    if (ON && !UnorderedUses.has(classNumber) && !isMarked(t, classNumber)) {
      recordFirstUse(t, classNumber);
    }
  }

  /** Runs after a call that initialized a class, which counts as a use of that class. */
  public static void classInitialized(@Nullable Object initialized) {
    if (!ON || !(initialized instanceof Class<?> c)) {
      return;
    }
    try {
      ClassRecord record = ClassRecords.classRecord(c);
      if (record != null && record.needsInitialization()) {
        classUsed(record.number);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }

  @ForceInline
  private static boolean isMarked(ThreadState t, int classNumber) {
    long[] used = t.initialised;
    int word = classNumber >> 6;
    return word < used.length && ((used[word] >>> classNumber) & 1) != 0;
  }

  @DontInline
  private static void recordFirstUse(ThreadState t, int classNumber) {
    try {
      if (t.inRuntime) {
        return;
      }
      ClassRecord record = recordOf(classNumber);
      boolean complete = acquireInitializer(t, record);
      if (record.inheritsInitializers) {
        ClassRecord[] inherited = record.initializedWith;
        if (inherited == null) {
          Class<?> used = Class.forName(record.name, false, record.loader());
          if (UnorderedUses.find(record, used)) {
            return;
          }
          List<ClassRecord> found = new ArrayList<>();
          ClassInitializers.addInherited(used, found);
          inherited = found.toArray(new ClassRecord[0]);
          record.initializedWith = inherited;
        }
        for (ClassRecord supertype : inherited) {
          complete &= acquireInitializer(t, supertype);
        }
      }
      if (complete) {
        markUsed(t, classNumber);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }

  /**
   * Acquires the end of a class's own initializer, if it has one.
   *
   * @return false if the initializer is still running, which must be in this thread, because any
   *     other thread would wait for it
   */
  private static boolean acquireInitializer(ThreadState t, ClassRecord record) {
    if (!record.hasInitializer) {
      return true;
    }
    if (record.initialised) {
      DETECTOR.acquire(t, record.initialization, EdgeKind.EDGE);
    }
    return record.initialised;
  }

  /** A record is removed only when its class is unloaded, and a class in use is not. */
  private static ClassRecord recordOf(int classNumber) {
    ClassRecord record = ClassRecords.classRecord(classNumber);
    if (record == null) {
      throw new IllegalStateException("no class with number " + classNumber);
    }
    return record;
  }

  private static void markUsed(ThreadState t, int classNumber) {
    int word = classNumber >> 6;
    if (word >= t.initialised.length) {
      long[] longer = new long[Math.max(word + 1, t.initialised.length << 1)];
      System.arraycopy(t.initialised, 0, longer, 0, t.initialised.length);
      t.initialised = longer;
    }
    t.initialised[word] |= 1L << classNumber;
  }
}
