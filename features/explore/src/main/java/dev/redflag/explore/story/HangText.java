package dev.redflag.explore.story;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.FindingId;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.NormalizedNames;
import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.LockSites;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.schedule.Carriers;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Ending.Stuck;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts a hang into words, and gives it an id that depends on where its threads are stuck. */
final class HangText {
  private static final int MAX_THREADS = 12;

  private static final int MAX_LIBRARY_FRAMES = 6;
  private static final int MAX_PROJECT_FRAMES = 8;

  private HangText() {}

  static Diagnosis diagnose(String subject, Ending.Hang hang, ThreadNames names, HangLocks locks) {
    String location = "";
    for (Stuck thread : hang.threads()) {
      String at = thread.step().location();
      location = (location.isEmpty() || !(thread.awaited() instanceof Thread)) ? at : location;
    }
    String id = FindingId.hash(subject, "hang", fingerprintOf(hang));
    return new Diagnosis(
        id, Failure.Kind.HANG, "", messageOf(hang, names), location, linesOf(hang, names, locks));
  }

  /** Returns what each thread waits for, where it waits, and what it holds. */
  static List<String> linesOf(Ending.Hang hang, ThreadNames names, HangLocks locks) {
    List<Stuck> threads = hang.threads();
    boolean isCycle = hang.cause() == Ending.Cause.CYCLE || joinsUnderLock(hang, names);
    List<String> lines = new ArrayList<>();
    Set<List<String>> states = new HashSet<>();
    int shown = 0;
    for (Stuck thread : threads) {
      String state = stateOf(thread, names, locks) + pinOf(thread);
      boolean isNew = states.add(List.of(state, thread.step().location()));
      // Each reason for pinning is named, because all of them together are the cause.
      if (shown < MAX_THREADS || (isNew && thread.carrier().isPinned())) {
        shown++;
        lines.add(names.quoted(thread.step().thread()) + " " + state);
        framesOf(thread).forEach(frame -> lines.add("    at " + frame));
        for (LockSites.Held held : thread.locks()) {
          boolean isPart = isCycle && HangLocks.isAwaited(held, threads);
          lines.add("    " + describe(held, locks) + (isPart ? "  <-- in the cycle" : ""));
        }
      }
    }
    if (threads.size() > shown) {
      lines.add("and " + Plural.of(threads.size() - shown, "more thread"));
    }
    return lines;
  }

  /**
   * Returns the library frames in which a thread waits, and the project's frames that lead there.
   */
  private static List<String> framesOf(Stuck thread) {
    List<String> frames =
        Diagnosis.framesOf(thread.stack()).stream().filter(frame -> !Frames.isJdk(frame)).toList();
    List<String> shown =
        Stream.concat(
                frames.stream()
                    .takeWhile(frame -> !ProjectCode.containsFrame(frame))
                    .limit(MAX_LIBRARY_FRAMES),
                frames.stream().filter(ProjectCode::containsFrame).limit(MAX_PROJECT_FRAMES))
            .toList();
    // A running thread is between two points, and its step would name the call around the loop.
    Point last = thread.step().point();
    boolean loops = thread.kind() == Stuck.Kind.LOOP && last.project;
    String at = loops ? last.location : thread.step().location();
    return shown.isEmpty() ? List.of(at.isEmpty() ? "a location in the JDK" : at) : shown;
  }

  private static String describe(LockSites.Held held, HangLocks locks) {
    String chosen = locks.chosenAt(held);
    return "holds "
        + (held.isMonitor() ? "the monitor of " : "")
        + locks.nameOf(held.awaitedAs())
        + ", taken at "
        + held.point().location
        + (chosen.equals(held.point().location) ? "" : " for " + chosen);
  }

  /**
   * Returns the kind of hang, and the methods in which it arises. The threads that only wait for
   * its result are left out if there are others, because they vary between schedules.
   */
  private static String fingerprintOf(Ending.Hang hang) {
    List<Stuck> causes =
        hang.threads().stream()
            .filter(t -> t.kind() == Stuck.Kind.LOOP || t.owner() != null)
            .toList();
    if (causes.isEmpty()) {
      causes = hang.threads().stream().filter(t -> !(t.awaited() instanceof Thread)).toList();
    }
    Set<String> places = new TreeSet<>();
    for (Stuck thread : causes.isEmpty() ? hang.threads() : causes) {
      String location = thread.step().location();
      String type = NormalizedNames.className(Frames.className(location));
      String method =
          Frames.method(location).substring(Frames.method(location).lastIndexOf('.') + 1);
      // A loop may be interrupted in any of the methods that it calls.
      places.add(
          thread.kind() == Stuck.Kind.LOOP
              ? loopOf(thread.step())
              : type + '.' + NormalizedNames.method(method) + ' ' + typeOf(thread.awaited()));
    }
    Ending.Cause cause =
        hang.cause() == Ending.Cause.UNSERVED ? Ending.Cause.BLOCKED : hang.cause();
    return (isEndless(hang) ? "endless" : cause.name()) + places;
  }

  private static String loopOf(Decision step) {
    String location = step.location();
    return NormalizedNames.className(Frames.className(location)).replaceFirst("\\$.*", "");
  }

  private static boolean isEndless(Ending.Hang hang) {
    return switch (hang.cause()) {
      case SPIN, OVERDUE, OVERRUN -> true;
      case CYCLE, BLOCKED, UNSERVED, LEFT_BEHIND -> false;
    };
  }

  private static String messageOf(Ending.Hang hang, ThreadNames names) {
    int count = hang.threads().size();
    String blocked = Plural.of(count, "thread") + (count == 1 ? " is blocked" : " are blocked");
    boolean loops = hang.threads().stream().anyMatch(t -> t.kind() == Stuck.Kind.LOOP);
    return switch (hang.cause()) {
      case CYCLE -> blocked + " in a deadlock";
      case BLOCKED, UNSERVED ->
          joinsUnderLock(hang, names)
              ? blocked + " in a deadlock"
              : "no thread can continue, and " + blocked;
      case OVERRUN -> "a loop may never end, although every thread gets its turn";
      case SPIN, OVERDUE ->
          loops
              ? "a loop never ends, although every thread gets its turn"
              : "only periodic tasks still run, and " + blocked;
      case LEFT_BEHIND -> "the test returns, but " + blocked + " for good";
    };
  }

  /**
   * Returns true if a thread holds a lock and waits for the end of a thread that needs that lock.
   */
  static boolean joinsUnderLock(Ending.Hang hang, ThreadNames names) {
    Map<String, String> awaited = new HashMap<>();
    Set<String> joiners = new HashSet<>();
    for (Stuck thread : hang.cause() == Ending.Cause.BLOCKED ? hang.threads() : List.<Stuck>of()) {
      String name = names.quoted(thread.step().thread());
      if (thread.kind() == Stuck.Kind.WAIT && thread.awaited() instanceof Thread joined) {
        awaited.put(name, names.quoted(joined));
        joiners.add(name);
      } else if (thread.owner() != null) {
        awaited.put(name, names.quoted(thread.owner()));
      }
    }
    for (String joiner : joiners) {
      Set<String> chain = new HashSet<>();
      for (String next = awaited.get(joiner);
          next != null && !chain.contains(next);
          next = awaited.get(next)) {
        chain.add(next);
      }
      if (chain.contains(joiner) && !joiners.containsAll(chain)) {
        return true;
      }
    }
    return false;
  }

  private static String stateOf(Stuck thread, ThreadNames names, HangLocks locks) {
    Object awaited = thread.awaited();
    Thread owner = thread.owner();
    if (thread.kind() == Stuck.Kind.LOOP) {
      return "repeats the same steps";
    } else if (thread.carrier() == Carriers.Use.NEEDS_ONE) {
      return "waits for a free carrier";
    } else if (awaited instanceof Wait.Resource resource) {
      return "waits for "
          + resource.description()
          + (owner == null ? "" : " by " + names.quoted(owner));
    } else if (thread.kind() == Stuck.Kind.WAIT) {
      return awaited instanceof Thread joined
          ? "waits for the end of " + names.quoted(joined)
          : "waits to be notified on " + typeOf(awaited);
    }
    String what = thread.kind() == Stuck.Kind.MONITOR ? "the monitor of " : "";
    if (owner == null) {
      return awaited == null ? "is parked" : "waits for " + what + locks.nameOf(awaited);
    }
    return "waits for "
        + what
        + locks.nameOf(awaited)
        + ", which "
        + names.quoted(owner)
        + (thread.ownerEnded() ? " did not release before it ended" : " holds");
  }

  private static String pinOf(Stuck thread) {
    return switch (thread.carrier()) {
      case NONE, NEEDS_ONE -> "";
      case IN_INITIALIZER -> ", and is pinned because it runs a class initializer";
      case HOLDS_MONITOR -> ", and is pinned because it holds a monitor";
      case AWAITS_INITIALIZER, AWAITS_MONITOR, AWAITS_NOTIFICATION ->
          ", and is pinned by that wait";
    };
  }

  static String typeOf(@Nullable Object object) {
    if (object instanceof Class<?> type) {
      return "the class " + type.getName();
    }
    String name = object == null ? "null" : NormalizedNames.className(object.getClass().getName());
    if (name.startsWith("java.util.concurrent.RedflagMapNode")
        || name.startsWith("java.util.concurrent.ConcurrentHashMap$")) {
      return "a bin of a ConcurrentHashMap";
    } else if (name.startsWith("java.util.concurrent.")) {
      name = name.endsWith("$ConditionObject") ? ".Condition" : name.replaceAll("\\$.*", "");
      name = name.substring(name.lastIndexOf('.') + 1);
    }
    return "a " + name;
  }
}
