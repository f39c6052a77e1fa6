package dev.redflag.runtime.hook;

import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.sync.Cells;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.AtomicCall;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks accesses to the values of {@code AtomicInteger} and its kin. {@code getPlain} and {@code
 * setPlain} are plain accesses: they race with each other and with unordered atomic accesses. Two
 * atomic accesses never race.
 *
 * <p>An atomic access is recorded after its acquire and before its release, which {@link CellHooks}
 * performs inside the JDK's method.
 */
@NullMarked
public final class AtomicValueHooks {
  /** The kind of {@code getPlain}. */
  public static final int PLAIN_READ = 0;

  /** The kind of {@code setPlain}. */
  public static final int PLAIN_WRITE = 1;

  /** The kind of an atomic write that does not read. */
  public static final int WRITE = 2;

  /** The kind of an atomic read or update; {@link #after} follows the call. */
  public static final int READ_OR_UPDATE = 3;

  private static final Detector DETECTOR = Detectors.installed();
  private static final boolean ON = AccessChecks.isOn();
  private static final boolean APART = ON && DETECTOR.has(Capability.SEPARATE_ATOMICS);

  /*
   * The classes are known by name only. Loading them here, before the transformer is registered,
   * would deny them the injected field for their sync object.
   */
  private static final String PACKAGE = "java.util.concurrent.atomic.";
  private static final String[] SCALARS = {
    PACKAGE + "AtomicInteger",
    PACKAGE + "AtomicReference",
    PACKAGE + "AtomicLong",
    PACKAGE + "AtomicBoolean"
  };
  private static final String[] ARRAYS = {
    PACKAGE + "AtomicReferenceArray", PACKAGE + "AtomicIntegerArray", PACKAGE + "AtomicLongArray"
  };

  /** Offsets of the arrays inside the objects of {@link #ARRAYS}, or 0. Any thread may set them. */
  private static final int[] ELEMENTS = new int[ARRAYS.length];

  private AtomicValueHooks() {}

  /**
   * Called before a method that has the name and signature of one of an atomic class.
   *
   * @param index the element of an atomic array, or -1
   */
  public static void before(@Nullable Object receiver, int index, int kind, int site) {
    if (!ON || receiver == null || (kind > PLAIN_WRITE && !APART)) {
      return;
    }
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    try {
      if (kind == READ_OR_UPDATE) {
        t.atomicCall = new AtomicCall(receiver, index, site);
      } else {
        check(t, receiver, index, site, kind != PLAIN_READ, kind == WRITE);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** Called after a read or update has returned. If it has not written, it is checked as a read. */
  public static void after() {
    if (APART) {
      finish(Threads.current(), false);
    }
  }

  /** Called when an atomic variable has been written and is about to be released. */
  static void updated(ThreadState t, SyncObject variable) {
    AtomicCall call = t.atomicCall;
    SyncObject ofCall =
        call.index() < 0 ? t.objects.find(call.atomic()) : Cells.find(call.atomic(), call.index());
    if (ofCall == variable) {
      finish(t, true);
    }
  }

  private static void finish(ThreadState t, boolean write) {
    AtomicCall call = t.atomicCall;
    if (call == null || t.inRuntime) {
      return;
    }
    t.atomicCall = null;
    try {
      check(t, call.atomic(), call.index(), call.site(), write, true);
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  private static void check(
      ThreadState t, Object receiver, int index, int site, boolean write, boolean atomic) {
    Class<?> root = rootClass(receiver);
    int type = indexOf(root, index < 0 ? SCALARS : ARRAYS);
    if (type < 0) {
      return;
    }
    if (index < 0) {
      TableShadow shadow = t.arrays.stateOf(receiver);
      String name = SCALARS[type];
      shadow.name(name);
      if (AccessChecks.checkTable(t, shadow, 0, site, write, atomic)) {
        Races.state(t, receiver, name, site, write);
      }
    } else {
      if (ELEMENTS[type] == 0) {
        ELEMENTS[type] = (int) Memory.offset(root, "array");
      }
      Object array = Memory.U.getReference(receiver, ELEMENTS[type]);
      if (AccessChecks.checkElement(t, array, index, site, write, atomic)) {
        Races.element(t, array, index, site, write);
      }
    }
  }

  /** Returns the class that directly extends {@code Object} or {@code Number}. */
  private static Class<?> rootClass(Object receiver) {
    Class<?> root = receiver.getClass();
    Class<?> above = root.getSuperclass();
    while (above != null && above != Object.class && above != Number.class) {
      root = above;
      above = root.getSuperclass();
    }
    return root;
  }

  /** Returns the index of a class among the candidates, or -1. Class names are interned. */
  @SuppressWarnings({"ReferenceEquality", "StringEquality"})
  private static int indexOf(Class<?> c, String[] candidates) {
    String name = c.getName();
    for (int i = 0; i < candidates.length; i++) {
      if (candidates[i] == name) {
        return i;
      }
    }
    return -1;
  }
}
