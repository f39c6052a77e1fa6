package dev.redflag.twins.round;

import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.twins.round.Patience.Action;
import dev.redflag.twins.round.Patience.Activity;
import dev.redflag.twins.round.Patience.Other;
import dev.redflag.twins.shared.Hidden;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Waits for two twins in the framework's thread, and stops them if they block. */
final class Supervision {
  private static final long POLL_MILLIS = 25;
  private static final long SAMPLE_MILLIS = 200;

  /** Twins that have moved within this time are slow, and not blocked. */
  private static final long PROGRESS_MILLIS = 2_000;

  private static final long STOP_MILLIS = 1_000;

  private final Supplier<List<Twin>> pair;
  private final Waits waits;
  private final Patience patience;
  private final BooleanSupplier isJudging;
  private final long start = now();
  private List<Twin.Stage> stages = List.of(Twin.Stage.SET_UP, Twin.Stage.SET_UP);
  private long stagesSince = start;
  private Activity activity = Activity.COMPUTING;
  private long activitySince = start;

  private List<Twin> twins;
  private List<String> places = List.of();
  private long sampled = start;
  private volatile boolean stopped;

  /** Creates the supervision, given what returns the first twin and its present partner. */
  Supervision(Supplier<List<Twin>> pair, Waits waits, boolean strict, BooleanSupplier isJudging) {
    this.pair = pair;
    this.waits = waits;
    this.twins = pair.get();
    this.patience = new Patience(strict ? 3 : 1);
    this.isJudging = isJudging;
  }

  /**
   * Returns null once both twins have reached their tear-down or their end, or else why they were
   * stopped.
   */
  @Nullable Throwable await(Twin.Stage stage, boolean hasTimeLimits) {
    boolean interrupted = false;
    try {
      // The first twin, its partner in the test method, and then its partner in the tear-down.
      for (int index : new int[] {0, 1, 1}) {
        Twin twin = pair.get().get(index);
        while (true) {
          try {
            if (tryAwait(twin, stage, hasTimeLimits)) {
              break;
            }
          } catch (InterruptedException e) {
            twins = pair.get();
            interrupted = true; // A timeout of the framework means the test.
            twins.forEach(each -> each.worker.interrupt());
          }
          Action action = hasTimeLimits ? Hidden.get(this::decide, Action.GIVE_UP) : Action.WAIT;
          if (action == Action.GIVE_UP) {
            return stop();
          } else if (action == Action.OPEN_GATE) {
            openGates();
          }
        }
      }
      return null;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static boolean tryAwait(Twin twin, Twin.Stage stage, boolean polls)
      throws InterruptedException {
    if (stage == Twin.Stage.ENDED) {
      twin.thread.join(polls ? POLL_MILLIS : 0);
      return !twin.thread.isAlive();
    } else if (!polls) {
      twin.leftBody.await();
    }
    return twin.leftBody.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  boolean hasStopped() {
    return stopped;
  }

  private Action decide() {
    twins = pair.get();
    long now = now();
    List<Twin.Stage> present = twins.stream().map(twin -> twin.stage).toList();
    List<Twin> active = twins.stream().filter(twin -> !twin.isParked()).toList();
    if (!present.equals(stages) || isJudging.getAsBoolean()) {
      stages = present;
      stagesSince = now;
      activitySince = now;
    }

    Other other = Other.ACTIVE;
    if (active.size() == 1 && twins.get(0).stage != Twin.Stage.SET_UP) {
      other = present.contains(Twin.Stage.ENDED) ? Other.ENDED : Other.AT_GATE;
    }
    if (other != Other.AT_GATE) {
      waits.reset();
    } else if (awaitsDatabase(active.get(0))) {
      return Action.OPEN_GATE;
    }
    if (now - sampled < SAMPLE_MILLIS) {
      return Action.WAIT;
    }
    sampled = now;
    Activity seen = activityOf(active);
    List<String> reached =
        active.stream().map(twin -> placeOf(twin.worker.getStackTrace())).toList();
    if (seen != activity || !reached.equals(places)) {
      activity = seen;
      places = reached;
      activitySince = now;
    }
    return patience.decide(
        activity, other, stagesSince - start, now - stagesSince, now - activitySince);
  }

  private boolean awaitsDatabase(Twin twin) {
    Waits.Kind kind = waits.observe(twin.worker);
    // A set-up that sends many statements is nearly always in one, and needs as long as the first.
    boolean isOverdue =
        twin.stage != Twin.Stage.SET_UP || now() - stagesSince > 2 * (stagesSince - start);
    return kind == Waits.Kind.ROW_LOCK || (kind == Waits.Kind.DATABASE_SERVER && isOverdue);
  }

  private static String placeOf(StackTraceElement[] stack) {
    return Findings.frames(stack).stream()
        .filter(frame -> !Frames.isFramework(frame))
        .findFirst()
        .map(frame -> " at " + frame)
        .orElse("");
  }

  private Activity activityOf(List<Twin> active) {
    if (active.stream().anyMatch(twin -> computes(twin.worker))) {
      return Activity.COMPUTING;
    }
    Activity seen = Activity.STUCK;
    for (ThreadState state : Threads.all()) {
      Work work = state.history.work;
      Thread.State doing = state.thread.getState();
      boolean canAct = doing == Thread.State.RUNNABLE || doing == Thread.State.TIMED_WAITING;
      if (canAct
          && work != null
          && twins.stream().anyMatch(twin -> twin.part.equals(work.test()))) {
        if (active.stream().anyMatch(twin -> twin.part.equals(work.test()))
            && computes(state.thread)) {
          return Activity.COMPUTING;
        }
        seen = Activity.WAITING;
      }
    }
    return seen;
  }

  private static boolean computes(Thread thread) {
    StackTraceElement[] stack =
        thread.getState() == Thread.State.RUNNABLE
            ? thread.getStackTrace()
            : new StackTraceElement[0];
    return stack.length > 0 && !Waits.awaitsInput(stack[0]);
  }

  private void openGates() {
    waits.reset();
    for (Twin twin : twins) {
      CompletableFuture<Boolean> gate = twin.gate;
      if (gate != null) {
        gate.complete(true);
      }
    }
  }

  private Throwable stop() {
    stopped = true;
    List<Twin> active =
        Hidden.get(() -> twins.stream().filter(twin -> !twin.isParked()).toList(), twins);
    Twin blocked = active.isEmpty() ? twins.get(0) : active.get(0);
    StackTraceElement[] stack = blocked.worker.getStackTrace();
    boolean isSlow = activity == Activity.COMPUTING || now() - activitySince < PROGRESS_MILLIS;
    AssertionError error =
        new TwinFailures.Stopped(
            blocked.thread.getName()
                + (isSlow ? " is slow: at its time limit, it was still working" : " is blocked")
                + placeOf(stack),
            null);
    error.setStackTrace(stack);
    for (Twin twin : active) {
      twin.worker.interrupt();
      twin.openGates();
    }
    try {
      for (Twin twin : twins) {
        twin.thread.join(STOP_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return error;
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
