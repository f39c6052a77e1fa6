package dev.redflag.explore.story;

import dev.redflag.analysis.finding.Frames;
import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.schedule.Carriers;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Ending.Stuck;
import dev.redflag.explore.runtime.schedule.Initializers;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.report.text.FailureText;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.Comparator;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The advice for a failure that has a known shape, and needs nothing but an order of threads. */
record Fixes(Outcome outcome, ThreadNames names, HangLocks locks) {
  private static final int MAX_SWITCHES = 5;

  private static final Pattern GETTER =
      Pattern.compile(".*\\.(get(?!And)|is|has|contains|size|peek|can)\\w*");

  private static final Pattern LOCKING = Pattern.compile("(try)?([rR]ead|[wW]rite)?[lL]ock\\w*");

  /** Returns the repair as a clause, or null if the failure has no known shape. */
  @Nullable String fixOf(List<Interruption> interruptions) {
    Ending.Hang hang = Diagnosis.hangBehind(outcome);
    String ofHang = hang == null ? null : ofHang(hang);
    return Stream.of(
            Stream.ofNullable(ofHang),
            Diagnosis.causesOf(outcome.ending()).stream().map(Fixes::ofChangedCollection),
            interruptions.stream().map(this::ofDecisiveCheck),
            interruptions.stream().map(Fixes::ofRace),
            Stream.ofNullable(ofLastRead()),
            interruptions.stream().map(this::ofTwoSections),
            Stream.ofNullable(ofCheckThenWrite()))
        .flatMap(fixes -> fixes)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private @Nullable String ofHang(Ending.Hang hang) {
    List<Stuck> threads = hang.threads();
    if (HangText.joinsUnderLock(hang, names)) {
      return "release the lock before the join, because the joined thread may need it to end";
    } else if (threads.stream().anyMatch(t -> t.carrier() == Carriers.Use.NEEDS_ONE)) {
      return "pinned virtual threads keep all carriers. Do not block where they are pinned: initialize the class beforehand, or replace the monitor with a ReentrantLock";
    } else if (threads.stream().anyMatch(t -> t.awaited() instanceof Initializers.Claim)) {
      return "move what the class initializer needs into a holder class, or into a method";
    } else if (hang.cause() == Ending.Cause.CYCLE && threads.size() > 1) {
      if (threads.stream().noneMatch(t -> takesOwnLock(t.step()))) {
        return ofLibraryLocks();
      }
      return haveOppositeRoles(threads)
          ? "the threads take the same locks in opposite roles. Order the locks by a unique key, such as an id, and always take the lower one first"
          : threads.stream().map(t -> orderOf(t, threads)).collect(Collectors.joining())
              + "take these locks in the same order on every path, or release one before you take the next";
    } else if (hang.cause() == Ending.Cause.LEFT_BEHIND) {
      return "other schedules end this thread. Check that its signal to stop cannot be lost";
    }
    return threads.stream()
        .map(thread -> LostWakeUp.of(outcome.trace(), thread, threads))
        .filter(Objects::nonNull)
        .findFirst()
        .map(Fixes::ofLostWakeUp)
        .orElseGet(() -> ofWaitUnderLock(threads));
  }

  /** Returns true if one line, or one field of several instances, stands for all the locks. */
  private boolean haveOppositeRoles(List<Stuck> cycle) {
    String field = locks.fieldOf(cycle.get(0).awaited());
    return cycle.stream().map(locks::chosenAt).distinct().count() == 1
        || (field != null
            && cycle.stream().allMatch(t -> field.equals(locks.fieldOf(t.awaited()))));
  }

  /** Returns the clause that says in which order a thread takes its two locks of a cycle. */
  private String orderOf(Stuck thread, List<Stuck> cycle) {
    return thread.locks().stream()
        .filter(held -> HangLocks.isAwaited(held, cycle))
        .findFirst()
        .map(
            held ->
                "%s takes %s%s before %s%s; "
                    .formatted(
                        names.quoted(thread.step().thread()),
                        shortNameOf(held.awaitedAs()),
                        FailureText.at(locks.chosenAt(held)),
                        shortNameOf(thread.awaited()),
                        FailureText.at(locks.chosenAt(thread))))
        .orElse("");
  }

  private String shortNameOf(@Nullable Object lock) {
    return Objects.requireNonNullElse(locks.fieldOf(lock), locks.nameOf(lock));
  }

  static boolean takesLock(Decision step) {
    return step.point().operation == Operation.LOCK
        || (step.point().operation == Operation.CALL
            && LOCKING.matcher(step.point().method).matches());
  }

  private static boolean takesOwnLock(Decision step) {
    return step.point().project && takesLock(step);
  }

  private static String ofLibraryLocks() {
    return "the threads wait for locks inside a library. Upgrade it, or hold one lock of your own around the outermost calls of that library in these stack traces";
  }

  /** Looks for a thread that waits for an event while it holds a lock that another one needs. */
  private @Nullable String ofWaitUnderLock(List<Stuck> threads) {
    for (Stuck blocked : threads) {
      Thread owner = blocked.owner();
      for (Stuck holder : threads) {
        String name = names.quoted(holder.step().thread());
        if (owner != null
            && names.quoted(owner).equals(name)
            && holder.owner() == null
            && holder.kind() != Stuck.Kind.LOOP) {
          return (takesOwnLock(blocked.step()) || holder.step().point().project)
              ? "%s waits%s while it holds the lock that is needed%s. Release that lock before the wait"
                  .formatted(name, at(holder.step()), at(blocked.step()))
              : ofLibraryLocks();
        }
      }
    }
    return null;
  }

  private static String ofLostWakeUp(LostWakeUp lost) {
    String signal = at(lost.cause());
    String wait = at(lost.waiter());
    return switch (lost.kind()) {
      case TOO_EARLY ->
          "the signal%s comes before the wait%s, and is lost. Wait in a loop that checks a condition while it holds the lock, and set that condition under the lock before you signal"
              .formatted(signal, wait);
      case OTHER_WAITER ->
          "the signal%s wakes one thread, and not the one that waits%s. Use notifyAll or signalAll"
              .formatted(signal, wait);
      case NOT_SENT ->
          "the thread that takes the monitor%s does not wake the one that waits%s. Call notifyAll after each change of the awaited condition"
              .formatted(signal, wait);
    };
  }

  /** Looks for a collection of the JDK that has noticed a change while the project used it. */
  private static @Nullable String ofChangedCollection(Throwable error) {
    List<String> frames = Diagnosis.framesOf(List.of(error.getStackTrace()));
    String user = frames.stream().filter(frame -> !Frames.isJdk(frame)).findFirst().orElse("");
    return (error instanceof ConcurrentModificationException
            && ProjectCode.containsFrame(user)
            && Frames.isJdk(frames.get(0)))
        ? "the collection changes during its use%s. Use a concurrent one, such as ConcurrentHashMap or CopyOnWriteArrayList. If another thread changes it, you can instead hold one lock around each change and each whole iteration"
            .formatted(FailureText.at(user))
        : null;
  }

  /** A thread that has already acted on its check is the victim of another thread's stale one. */
  private @Nullable String ofDecisiveCheck(Interruption at) {
    String fix = ofCheckThenAct(at);
    return (fix == null || isCheck(at.step(at.before().get(at.before().size() - 1))))
        ? fix
        : Objects.requireNonNullElse(ofCheckThenWrite(), fix);
  }

  /** Looks among the last preemptions for one between a check and a write of the same variable. */
  private @Nullable String ofCheckThenWrite() {
    Trace trace = outcome.trace();
    List<Integer> switches =
        IntStream.iterate(trace.steps().size() - 1, i -> i > 0, i -> i - 1)
            .filter(trace::preempts)
            .limit(MAX_SWITCHES)
            .boxed()
            .toList();
    return Interruption.allOf(trace, switches).stream()
        .filter(Fixes::writesWhatItHasChecked)
        .flatMap(at -> Stream.ofNullable(ofCheckThenAct(at)))
        .findFirst()
        .orElse(null);
  }

  /** Looks for a check whose result another thread makes obsolete before the next step. */
  private @Nullable String ofCheckThenAct(Interruption at) {
    for (int i = at.before().size() - 1; i >= 0 && !at.after().isEmpty(); i--) {
      Decision check = at.step(at.before().get(i));
      Decision act = at.step(at.after().get(0));
      Decision change = changeOf(at, at.before().get(i));
      if (change != null && isCheck(check)) {
        String cause =
            "%s changes%s what the check%s has seen, before the step%s. "
                .formatted(names.quoted(change.thread()), at(change), at(check), at(act));
        return cause
            + (isOneLibraryCall(check, act)
                ? ofOneLibraryCall()
                : "Hold one lock from the check to that step and at the change, or replace both with one atomic operation such as compareAndSet or putIfAbsent");
      }
    }
    return null;
  }

  /**
   * Returns the step of another thread that has made a check obsolete. Of several stores, only the
   * last one lasts. A call that returns false has changed nothing.
   */
  private static @Nullable Decision changeOf(Interruption at, int check) {
    List<Decision> changes =
        at.conflictsWith(check).stream()
            .filter(other -> !isCheck(at.step(other)) && !hasFailed(at, other))
            .map(at::step)
            .toList();
    Decision last = changes.isEmpty() ? null : changes.get(changes.size() - 1);
    return (last == null
            || last.operation() == Operation.WRITE
            || last.point().method.equals("set"))
        ? last
        : changes.stream()
            .filter(call -> !call.point().method.equals("clear"))
            .findFirst()
            .orElse(last);
  }

  private static boolean hasFailed(Interruption at, int call) {
    return "false".equals(at.trace().value(call))
        && !at.step(call).point().method.startsWith("getAnd");
  }

  private static boolean writesWhatItHasChecked(Interruption at) {
    return !at.before().isEmpty()
        && !at.after().isEmpty()
        && isCheck(at.step(at.before().get(at.before().size() - 1)))
        && !isCheck(at.step(at.after().get(0)))
        && at.usesSameObject(at.before().get(at.before().size() - 1), at.after().get(0));
  }

  /** Looks for a lock that another thread takes before the preempted one takes it again. */
  private @Nullable String ofTwoSections(Interruption at) {
    if (at.after().isEmpty() || !takesLock(at.step(at.after().get(0)))) {
      return null;
    }
    int second = at.after().get(0);
    Decision first =
        at.before().stream()
            .filter(own -> at.usesSameObject(own, second))
            .map(at::step)
            .reduce((earlier, later) -> later)
            .orElse(null);
    Decision other = at.conflictsWith(second).stream().map(at::step).findFirst().orElse(null);
    if (first == null || other == null) {
      return null;
    }
    return "%s takes the lock between the critical section%s and the next one%s. "
            .formatted(names.quoted(other.thread()), at(first), at(at.step(second)))
        + (isOneLibraryCall(first, at.step(second))
            ? ofOneLibraryCall()
            : "Make them one critical section, so that the second cannot act on an outdated result of the first");
  }

  private static boolean isOneLibraryCall(Decision first, Decision second) {
    return !first.point().project && !second.point().project && !second.entersCall();
  }

  private static String ofOneLibraryCall() {
    return "Both are inside a library: upgrade it, or hold one lock around all calls of that object";
  }

  /** A synchronized getter is a check, too. */
  private static boolean isCheck(Decision step) {
    return step.point().reads
        || (step.operation() == Operation.LOCK
            && GETTER.matcher(Point.methodOf(step.point().location)).matches());
  }

  /**
   * Looks for the last racy access near the switch whose variable another thread uses meanwhile.
   */
  private static @Nullable String ofRace(Interruption at) {
    return Stream.concat(at.after().stream().limit(1), at.before().stream())
        .filter(own -> at.step(own).point().racy && !at.conflictsWith(own).isEmpty())
        .max(Comparator.naturalOrder())
        .map(own -> ofRace(at.step(own)))
        .orElse(null);
  }

  /** Looks for a racy read that the failure follows directly. */
  private @Nullable String ofLastRead() {
    List<Decision> steps = outcome.trace().steps();
    Decision last = steps.isEmpty() ? null : steps.get(steps.size() - 1);
    return (last != null
            && !(outcome.ending() instanceof Ending.Hang)
            && last.isAtPoint()
            && last.point().reads
            && last.point().racy)
        ? ofRace(last)
        : null;
  }

  private static String ofRace(Decision access) {
    return (access.operation() == Operation.CALL
            ? "the failure depends on the data race%s, and a thread-safe class would still allow this order. Hold one lock around each whole use of that object, from the first check to the last call, or wait until the other thread is done with it"
            : "the failure depends on the data race%s, and a volatile field would still allow this order. Hold one lock around each whole use of that variable and of the data that it stands for, or wait until the other thread is done with them")
        .formatted(at(access));
  }

  /** Names the line of a step, also if that lies in a library. */
  private static String at(Decision step) {
    String own = step.point().location;
    return FailureText.at(own.length() > 2 ? own : step.location());
  }
}
