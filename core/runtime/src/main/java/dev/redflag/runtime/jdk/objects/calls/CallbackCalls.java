package dev.redflag.runtime.jdk.objects.calls;

import static dev.redflag.runtime.jdk.objects.locations.StateChecks.OPEN;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.jdk.objects.Outcome;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StatePart;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.SiteEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.jdk.objects.locations.StreamParts;
import dev.redflag.runtime.jdk.objects.locations.StreamSources;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.CallbackOrder;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.TriedCalls.Call;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the end of a call that has run a callback, such as {@code computeIfAbsent}, {@code
 * forEach} or the terminal operation of a stream. The call uses its collection until it returns,
 * unless {@link TraversalEnds} ends it earlier.
 */
@NullMarked
final class CallbackCalls {
  /*
   * The call has read the structure at its start. If the callbacks do not synchronize, that read
   * races with every change during the call. Otherwise the structure is read again at the end, with
   * a clock that lacks what the callbacks have learned only from locks. A change is then ordered
   * only if it precedes the call, or if a callback has waited for it.
   *
   * The same holds for the value under the key of the call, and for the elements of a call that
   * replaces or moves them. A traversal is finished with each element once its callback has it, so
   * it may hand that element's slot to another thread. Its elements are therefore not recorded
   * again, and a change of one is only suspected, and only if nothing was handed over.
   */

  /** In place of a method number: the call traverses all elements of a stream. */
  static final int STREAM = -1;

  /** In place of a method number: the call traverses a stream, and may skip elements. */
  static final int PARTIAL_STREAM = -2;

  private static final boolean REWINDS =
      StateChecks.ON && Detectors.installed().has(Capability.UNDOABLE_ACQUIRES);

  private static final Class<?> CONCURRENT_CHANGE =
      Memory.jdkClass("java.util.ConcurrentModificationException");
  private static final Class<?> ENUM_SET = Memory.jdkClass("java.util.EnumSet");
  private static final Class<?> ARRAY_DEQUE = Memory.jdkClass("java.util.ArrayDeque");
  private static final Class<?> ARRAY_LIST = Memory.jdkClass("java.util.ArrayList");
  private static final Class<?> LINKED_LIST = Memory.jdkClass("java.util.LinkedList");
  private static final Class<?> WEAK_MAP = Memory.jdkClass("java.util.WeakHashMap");

  private static final String DOUBT =
      "Another thread changed an element while a call with a callback went through the collection."
          + " That is harmless if the callback had already passed this element on.";

  private CallbackCalls() {}

  /**
   * Checks a call that has ended.
   *
   * @param thrown what it has thrown; null if it has returned
   */
  static void checkEnd(ThreadState t, Call call, @Nullable Object thrown) {
    if (!mayHaveSynchronized(t, call) || call.receiver == null) {
      return;
    } else if (isStream(call)) {
      List<Object> parts = partsOf(call);
      // An exception ends the stream in the part that it has reached.
      int end = thrown == null ? parts.size() : Math.min(call.size + 1, parts.size());
      checkParts(t, call, parts, end, thrown);
    } else {
      check(t, call, call.receiver, thrown);
    }
  }

  static boolean isStream(Call call) {
    return call.method == STREAM || call.method == PARTIAL_STREAM;
  }

  /** Returns the spliterators of the sources that a stream certainly reaches. */
  static List<Object> partsOf(Call call) {
    return call.receiver == null
        ? List.of()
        : StreamParts.of(call.receiver, call.method == PARTIAL_STREAM);
  }

  /** Checks the end of each part of a stream below an index, unless that was done before. */
  static void checkParts(
      ThreadState t, Call call, List<Object> parts, int end, @Nullable Object thrown) {
    while (call.size < end) {
      Object part = parts.get(call.size++);
      if (mayHaveSynchronized(t, call)) {
        check(t, call, part, thrown);
      }
    }
  }

  private static boolean mayHaveSynchronized(ThreadState t, Call call) {
    return call.clock != null && !(REWINDS && t.epoch == call.epoch && t.isClock(call.clock));
  }

  /** Returns true if the callbacks of a call may have handed something to another thread. */
  static boolean hasSignalled(ThreadState t, Call call) {
    CallbackOrder order = t.jdk.callbacks;
    return order != null
        && (order.handOvers() != call.handOvers || order.signals() != call.signals);
  }

  /** Checks the last use of a call's receiver, or of a part of its stream. */
  private static void check(ThreadState t, Call call, Object used, @Nullable Object thrown) {
    VectorClock start = call.clock;
    CallbackOrder order = t.jdk.callbacks;
    if (start == null || order == null) {
      return;
    }
    boolean handedOver = order.handOvers() != call.handOvers;
    boolean signalled = hasSignalled(t, call);
    boolean noticedChange = CONCURRENT_CHANGE.isInstance(thrown);
    if (signalled && !noticedChange && (thrown != null || mayEndAtCallback(call, used))) {
      return;
    }
    // If the call noticed the change, only a hand-over or polling counts as waiting for it.
    boolean mayHaveWaited = handedOver || order.polls() != call.polls;
    VectorClock awaited = (noticedChange && !mayHaveWaited) ? start : order.awaitedSince(start);
    if (awaited == null || !REWINDS) {
      read(t, call, used, signalled);
      return;
    }
    t.useEpoch();
    VectorClock known = t.releaseClock(); // In a new epoch, no read is redundant.
    if (Epoch.thread(t.epoch) == Epoch.thread(call.epoch)) {
      t.restoreClock(awaited);
    }
    try {
      read(t, call, used, signalled);
    } finally {
      t.restoreClock(known);
    }
  }

  /**
   * Returns true if the call may not look at the structure after its last callback, or if the model
   * takes a change of an element for one of the structure.
   */
  private static boolean mayEndAtCallback(Call call, Object used) {
    Object collection = isStream(call) ? StreamSources.source(used) : used;
    return call.method == PARTIAL_STREAM
        || (call.method == STREAM && ARRAY_DEQUE.isInstance(collection))
        || (isExtremeSearch(call) && !ARRAY_LIST.isInstance(collection))
        || LINKED_LIST.isInstance(collection)
        || WEAK_MAP.isInstance(collection);
  }

  /**
   * Returns true for {@code Collections.max} and {@code min}. After the last comparison they only
   * call {@code hasNext}, for which most iterators do not need their collection.
   */
  private static boolean isExtremeSearch(Call call) {
    Site site = isStream(call) ? null : Sites.site(call.site);
    return site != null && ("max".equals(site.field()) || "min".equals(site.field()));
  }

  private static void read(ThreadState t, Call call, Object receiver, boolean signalled) {
    if (isStream(call)) {
      readStream(t, call, receiver, signalled);
      return;
    }
    StateEffect effect = SiteEffects.effect(receiver, call.method, call.site);
    int number = call.method & ~StateTable.EXACT;
    if (effect.kind() == StateKind.ITERATOR) {
      IteratorCalls.readTraversed(t, receiver, effect, call.site);
    } else if (effect.kind() != null
        && !ENUM_SET.isInstance(receiver) // It goes through a copy.
        && !ProgramOverrides.viewRunsProgram(receiver, effect, number)) {
      t.jdk.readsForWrite = effect.isOfFunction(); // Its function has run, to compute a change.
      try {
        Views.readStructure(t, receiver, effect, call.site);
        readContent(t, call, receiver, effect, signalled);
      } finally {
        t.jdk.readsForWrite = false;
      }
    }
  }

  private static void readContent(
      ThreadState t, Call call, Object receiver, StateEffect effect, boolean signalled) {
    int number = call.method & ~StateTable.EXACT;
    if (effect.access().part() == StatePart.VALUE) {
      ValueCalls.readValue(t, receiver, call.operand, effect, number, call.site);
    } else if (effect.access().outcome() == Outcome.MOVED
        || StateTable.method(number).name().equals("replaceAll")) {
      Views.readElements(t, receiver, effect, 0, OPEN, call.site);
    } else if (!signalled) {
      suspectElements(t, receiver, effect, call.site);
    }
  }

  private static void readStream(ThreadState t, Call call, Object spliterator, boolean signalled) {
    Object source = StreamSources.source(spliterator);
    if (source == null || source.getClass().isArray() || ENUM_SET.isInstance(source)) {
      return;
    }
    StreamCalls.read(t, spliterator, source, 0, 0, call.site);
    boolean readsAll = call.method == STREAM && StreamSources.showsValues(spliterator);
    if (readsAll && !signalled && source.getClass().getClassLoader() == null) {
      suspectElements(t, source, ClassEffects.readOf(source), call.site);
    }
  }

  static void suspectElements(ThreadState t, Object o, StateEffect effect, int site) {
    if (StateChecks.EPOCHS && effect.kind() != null) {
      t.jdk.doubtOfReads = DOUBT;
      try {
        Views.readElements(t, o, effect, 0, OPEN, site);
      } finally {
        t.jdk.doubtOfReads = null;
      }
    }
  }
}
