package dev.redflag.runtime.jdk.objects.locations;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.doubt.CoarseCalls;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.ThreadState;
import java.util.HashMap;
import java.util.Map;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Knows the calls for which the model of JDK objects is coarser than the objects themselves. */
@NullMarked
public final class CoarseStates {
  private static final Class<?> LINKED_LIST = Memory.jdkClass("java.util.LinkedList");
  private static final Class<?> BIT_SET = Memory.jdkClass("java.util.BitSet");
  private static final Class<?> WEAK_MAP = Memory.jdkClass("java.util.WeakHashMap");
  private static final Class<?> HASH_MAP = Memory.jdkClass("java.util.HashMap");
  private static final Class<?> TREE_MAP = Memory.jdkClass("java.util.TreeMap");
  private static final Class<?> TREE_PART = Memory.jdkClass("java.util.TreeMap$NavigableSubMap");

  /** Sites that have gone through all values of a part of a TreeMap. Guarded by itself. */
  private static final Map<Integer, Boolean> WALKS_OF_PARTS = new HashMap<>();

  private static final long LIST_CHANGES =
      Memory.offset(Memory.jdkClass("java.util.AbstractList"), "modCount");
  private static final long WORDS_IN_USE = Memory.offset(BIT_SET, "wordsInUse");
  private static final long WEAK_CHANGES = Memory.offset(WEAK_MAP, "modCount");
  private static final long HASH_CHANGES = Memory.offset(HASH_MAP, "modCount");
  private static final long TREE_CHANGES = Memory.offset(TREE_MAP, "modCount");

  private CoarseStates() {}

  /** Returns false if {@link #before} has nothing to do for any call of a method on a class. */
  public static boolean mayApply(Class<?> c, int number) {
    String method = StateTable.method(number & ~StateTable.EXACT).name();
    return TREE_PART.isAssignableFrom(c)
        || LINKED_LIST.isAssignableFrom(c)
        || BIT_SET.isAssignableFrom(c)
        || WEAK_MAP.isAssignableFrom(c)
        || method.equals("putAll");
  }

  /**
   * Records a call before it is made, if the model may exaggerate what it accesses.
   *
   * @param index the call's first argument, or -1
   */
  @DontInline
  public static void before(ThreadState t, Object receiver, int index, int number, int site) {
    boolean isPart = TREE_PART.isInstance(receiver);
    if (!isPart && offsetOfStructure(receiver) < 0) {
      return;
    }
    String method = StateTable.method(number & ~StateTable.EXACT).name();
    if (isPart) {
      if (method.equals("forEach") || method.equals("replaceAll")) {
        synchronized (WALKS_OF_PARTS) {
          WALKS_OF_PARTS.put(site, true);
        }
      }
    } else if (LINKED_LIST.isInstance(receiver)) {
      if (index >= 0 && (method.equals("set") || method.equals("get"))) {
        record(t, receiver, index, site);
      }
    } else if (BIT_SET.isInstance(receiver)) {
      if (index >= 0 && index >> 6 < structure(receiver) && accessesOneBit(method, site)) {
        record(t, receiver, index >> 6, site);
      }
    } else if (method.equals("putAll") || (method.equals("put") && WEAK_MAP.isInstance(receiver))) {
      record(t, receiver, CoarseCalls.NO_PART, site);
    }
  }

  /** Records a lookup in a map in access order, which changes nothing if it repeats the last. */
  public static void beforeMove(ThreadState t, Object map, int site) {
    if (offsetOfStructure(map) >= 0) {
      record(t, map, CoarseCalls.NO_PART, site);
    }
  }

  private static void record(ThreadState t, Object owner, int part, int site) {
    CoarseCalls.record(t, owner, site, part, structure(owner));
  }

  private static boolean accessesOneBit(String method, int site) {
    Site call = Sites.site(site);
    return switch (method) {
      case "get", "set", "clear", "flip" -> call != null && !call.descriptor().startsWith("(II");
      default -> false;
    };
  }

  /** Returns the doubt about the race that the thread has just found on an object, or null. */
  static @Nullable String doubt(ThreadState t, @Nullable Object owner, int site) {
    if (owner == null) {
      return null;
    }
    CoarseCalls calls = CoarseCalls.find(owner);
    if (calls == null || !calls.mayBeDisjoint(t, site, structure(owner))) {
      return null;
    }
    if (LINKED_LIST.isInstance(owner)) {
      return "Redflag treats a LinkedList as one location, and the two calls seem to access"
          + " different elements without changing its structure.";
    }
    if (BIT_SET.isInstance(owner)) {
      return "Redflag treats a BitSet as one location, and the two calls seem to access different"
          + " words without changing its length.";
    }
    return "Redflag counts the previous call as a write to the whole map, but that call does not"
        + " seem to have changed the map's structure.";
  }

  /** Returns the doubt about the race that the thread has just found on a map's value, or null. */
  public static @Nullable String doubtOfValue(ThreadState t, int site) {
    synchronized (WALKS_OF_PARTS) {
      if (!WALKS_OF_PARTS.containsKey(site)
          && !WALKS_OF_PARTS.containsKey(Epoch.site(t.prior.word))) {
        return null;
      }
    }
    return "Redflag counts a call that goes through a part of a TreeMap as an access to all values"
        + " of the whole map, so the two calls may access different values.";
  }

  private static int structure(Object owner) {
    return Memory.U.getInt(owner, offsetOfStructure(owner));
  }

  /** The offset of an {@code int} that changes with the structure, or -1 for other classes. */
  private static long offsetOfStructure(Object o) {
    if (HASH_MAP.isInstance(o)) {
      return HASH_CHANGES;
    }
    if (TREE_MAP.isInstance(o)) {
      return TREE_CHANGES;
    }
    if (WEAK_MAP.isInstance(o)) {
      return WEAK_CHANGES;
    }
    if (LINKED_LIST.isInstance(o)) {
      return LIST_CHANGES;
    }
    return BIT_SET.isInstance(o) ? WORDS_IN_USE : -1;
  }
}
