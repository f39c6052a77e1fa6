package dev.redflag.rows;

import dev.redflag.rows.call.ServiceCall;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.RunningTests;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows which tests a rehearsal may have made fail: those whose calls were rehearsed, and those
 * that use fields or keys that an earlier rehearsal has changed. Callers have the hooks off.
 */
final class Aftereffects {
  /** An object, or a class for its static fields, and a clause that says what has changed it. */
  private record Changed(WeakReference<Object> holder, String cause) {}

  // All of these are guarded by this object.
  private final Set<String> rehearsedTests = new HashSet<>();
  private final Map<TestCase, String> affected = new WeakHashMap<>();
  private final List<Changed> changed = new ArrayList<>();
  private final Map<String, String> usedKeys = new HashMap<>();

  /**
   * Notes what a rehearsal has left behind.
   *
   * @param holders the objects and classes whose fields it has changed
   * @param tables the tables whose next keys it has used up
   */
  synchronized void add(TestCase test, String method, List<Object> holders, List<String> tables) {
    rehearsedTests.add(test.name());
    String rehearsal = "the rehearsal of " + method + " in " + test.name();
    changed.removeIf(
        old -> old.holder.refersTo(null) || holders.stream().anyMatch(old.holder::refersTo));
    for (Object holder : holders) {
      String type = (holder instanceof Class<?> owner ? owner : holder.getClass()).getName();
      changed.add(
          new Changed(new WeakReference<>(holder), rehearsal + " has changed fields of " + type));
    }
    tables.forEach(
        table -> usedKeys.put(table, rehearsal + " has used up keys of the table " + table));
  }

  /** Notes a call that a test is about to make. */
  void onCall(TestCase test, ServiceCall call) {
    List<Changed> candidates;
    synchronized (this) {
      changed.removeIf(old -> old.holder.refersTo(null));
      candidates =
          (affected.containsKey(test) || isRehearsed(test)) ? List.of() : List.copyOf(changed);
    }
    List<Object> holders = candidates.isEmpty() ? List.of() : call.holders();
    candidates.stream()
        .filter(old -> holders.stream().anyMatch(old.holder::refersTo))
        .findFirst()
        .ifPresent(old -> affect(test, old.cause));
  }

  /** Notes that the current thread inserts into a table. */
  synchronized void onInsert(String table) {
    Work work = Threads.current().history.work;
    TestCase test = (work != null && work.isCertain()) ? work.test() : RunningTests.sole();
    String cause = usedKeys.get(table);
    if (test != null && cause != null) {
      affect(test, cause);
    }
  }

  private synchronized void affect(TestCase test, String cause) {
    affected.putIfAbsent(test, cause);
  }

  /** Returns true if a call of a test, or of a test in a container, was rehearsed. */
  synchronized boolean isRehearsed(TestCase test) {
    return test.isRunningContainer()
        ? rehearsedTests.stream().anyMatch(name -> name.startsWith(test.name()))
        : rehearsedTests.contains(test.name());
  }

  /** Returns how an earlier rehearsal has changed what a test uses, as a clause, or null. */
  synchronized @Nullable String earlierCauseOf(TestCase test) {
    return affected.get(test);
  }
}
