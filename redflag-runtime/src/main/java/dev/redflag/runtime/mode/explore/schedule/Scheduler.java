package dev.redflag.runtime.mode.explore.schedule;

import dev.redflag.runtime.mode.explore.model.Dice;
import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.mode.explore.model.Point;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.ProgramThread.Status;
import dev.redflag.runtime.mode.explore.model.Step;
import dev.redflag.runtime.mode.explore.strategy.Strategy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The model of one schedule: which threads can run, and which one has the turn. It never blocks or
 * wakes a thread. Every method needs the scheduler's lock.
 */
public final class Scheduler {
  /** The id of the thread that runs {@code main} or the test. */
  public static final String ROOT = "main";

  /** How often a thread may repeat an operation before others run. The seed selects one. */
  private static final int[] SPIN_LIMITS = {8, 64, 512};

  /** The steps that other threads may take after a test has returned. */
  private static final int STEPS_AFTER_TEST = 10_000;

  /** How often time may jump after {@code main} has returned. */
  private static final int JUMPS_AFTER_MAIN = 1_000;

  private final Settings settings;
  private final Strategy strategy;
  private final VirtualClock clock;
  private final Timekeeper timekeeper;
  private final Trace trace = new Trace();
  private final int spinLimit;

  /** Every thread of the schedule, oldest first. */
  private final List<ProgramThread> all = new ArrayList<>();

  /** The threads that have not ended, oldest first. */
  private final List<ProgramThread> living = new ArrayList<>();

  /** Scratch lists of {@link #dispatch}. */
  private final List<ProgramThread> candidates = new ArrayList<>();

  private final List<ProgramThread> owners = new ArrayList<>();

  private @Nullable ProgramThread running;

  /** The thread of the last step, unless it has yielded. */
  private @Nullable ProgramThread previous;

  private @Nullable Ending ending;
  private @Nullable String outsideCause;
  private boolean over;
  private boolean rootReturned;
  private int adopted;
  private int sinceReturn;
  private long steps;

  Scheduler(Settings settings, Strategy strategy) {
    this.settings = settings;
    this.strategy = strategy;
    this.clock = new VirtualClock(settings.startNanos(), settings.startMillis());
    this.timekeeper = new Timekeeper(clock, settings.outsiders());
    this.spinLimit = SPIN_LIMITS[new Dice(settings.seed()).nextInt(SPIN_LIMITS.length)];
  }

  // ---- threads ----------------------------------------------------------------------------------

  /** Adds the thread that runs {@code main} or the test. It has the turn. */
  void addRoot(ProgramThread root) {
    add(root, ROOT);
    strategy.onArrival(root);
    root.steps = 1;
    running = root;
    previous = root;
  }

  /** Adds a thread that is about to be started. */
  public void addChild(ProgramThread parent, ProgramThread child) {
    add(child, parent.id + '.' + ++parent.children);
    child.unstarted = true;
    arrive(child, Status.READY, Operation.START, null);
  }

  /** Adds a free thread that is blocked, because a thread of this schedule is about to wake it. */
  public void adopt(ProgramThread thread) {
    add(thread, "older." + ++adopted);
    thread.operation = Operation.RESUME;
    strategy.onArrival(thread);
  }

  private void add(ProgramThread thread, String id) {
    thread.id = id;
    thread.index = all.size();
    thread.children = 0;
    thread.steps = 0;
    thread.iterations = 0;
    thread.point = Point.NONE;
    thread.target = null;
    thread.repetitions.clear();
    thread.random = Dice.mix(settings.seed() + id.hashCode());
    LocalRandom.seed(thread);
    thread.controlled = true;
    all.add(thread);
    living.add(thread);
  }

  /** Removes a thread that has ended. */
  public void remove(ProgramThread thread) {
    living.remove(thread);
    rootReturned |= thread.index == 0;
    vacate(thread);
  }

  /** Notes that the test has returned. Its thread takes no more steps. */
  void onTestReturned(ProgramThread root) {
    root.status = Status.READY;
    remove(root);
  }

  /** Notes a free thread that this schedule has started or woken. */
  public void addHelper(ProgramThread thread) {
    timekeeper.addHelper(thread);
  }

  /** Notes why the schedule is not fully controlled. The first cause is kept. */
  public void markUncontrolled(String cause) {
    outsideCause = outsideCause == null ? cause : outsideCause;
  }

  // ---- steps ------------------------------------------------------------------------------------

  /** Stops a thread before an operation, or blocks it. It gives up the turn if it has it. */
  public void arrive(
      ProgramThread thread, Status status, Operation operation, @Nullable Object target) {
    thread.status = status;
    thread.operation = operation;
    thread.target = target;
    thread.iterations = 0;
    strategy.onArrival(thread);
    if (status.isBlocked()) {
      thread.repetitions.clear();
    } else if (thread.repetitions.count(thread.point, target, weight(operation), spinLimit)) {
      strategy.demote(thread);
      previous = previous == thread ? null : previous;
    }
    vacate(thread);
  }

  private int weight(Operation operation) {
    if (operation == Operation.LOOP) {
      return spinLimit;
    }
    return operation == Operation.YIELD ? spinLimit / 4 : 1;
  }

  private void vacate(ProgramThread thread) {
    running = running == thread ? null : running;
  }

  /** Takes the turn from a thread that is blocked in a way that the model does not cover. */
  void stall(ProgramThread thread, String cause) {
    thread.status = Status.STALLED;
    markUncontrolled(cause);
    vacate(thread);
  }

  /** Returns the thread that {@code notify} wakes. */
  public ProgramThread chooseWaiter(List<ProgramThread> waiters) {
    if (waiters.size() == 1) {
      return waiters.get(0);
    }
    ProgramThread chosen = strategy.chooseWaiter(waiters);
    trace.add(new Step(chosen.id, Operation.NOTIFIED, chosen.point), true, false);
    return chosen;
  }

  /**
   * Chooses the next thread if none has the turn.
   *
   * @return the thread to wake, or null if none can run now or the schedule is {@linkplain #isOver
   *     over}
   */
  public @Nullable ProgramThread dispatch() {
    if (running != null || over) {
      return null;
    }
    if (rootReturned && isFinished()) {
      end(new Ending.Passed());
      return null;
    }
    collectCandidates();
    while (candidates.isEmpty()) {
      if (!tryAdvance()) {
        return null;
      }
      collectCandidates();
    }
    if (strategy.wantsTimers()) {
      addTimers();
    }
    return run(strategy.choose(candidates));
  }

  private ProgramThread run(ProgramThread chosen) {
    if (chosen.status.isBlocked()) {
      clock.advanceTo(chosen.deadline);
    }
    boolean preempts =
        previous != null
            && previous != chosen
            && previous.status == Status.READY
            && candidates.contains(previous);
    trace.add(Step.pendingIn(chosen), candidates.size() > 1, preempts);
    timekeeper.onStep(chosen, candidates, living);
    chosen.status = Status.RUNNING;
    chosen.steps++;
    steps++;
    running = chosen;
    previous = chosen;
    return chosen;
  }

  private boolean isFinished() {
    if (!settings.program()) {
      return ++sinceReturn > STEPS_AFTER_TEST;
    }
    for (ProgramThread thread : living) {
      if (!thread.thread.isDaemon() && !thread.isIdleWorker()) {
        return false;
      }
    }
    return true;
  }

  private void collectCandidates() {
    candidates.clear();
    owners.clear();
    long now = clock.now();
    for (int i = 0; i < living.size(); i++) {
      ProgramThread thread = living.get(i);
      if (thread.status.isBlocked() && thread.deadline <= now) {
        thread.status = Status.READY;
      }
      if (!thread.held.isEmpty()) {
        owners.add(thread);
      }
    }
    for (int i = 0; i < living.size(); i++) {
      ProgramThread thread = living.get(i);
      if (thread.status == Status.READY && canEnter(thread)) {
        candidates.add(thread);
      }
    }
  }

  private void addTimers() {
    for (ProgramThread thread : living) {
      if (thread.status.isBlocked() && thread.deadline != ProgramThread.NEVER && canEnter(thread)) {
        candidates.add(thread);
      }
    }
  }

  private boolean canEnter(ProgramThread thread) {
    Object monitor = thread.monitor;
    return monitor == null || Hangs.ownerOf(monitor, thread, owners) == null;
  }

  /** Returns true if another thread of the schedule holds a monitor. */
  public boolean isHeldByOther(Object monitor, ProgramThread asking) {
    return Hangs.ownerOf(monitor, asking, living) != null;
  }

  /** Advances time when no thread can run. Otherwise the schedule is over, or it must wait. */
  private boolean tryAdvance() {
    if (rootReturned && !settings.program()) {
      end(new Ending.Passed());
    } else if (rootReturned && sinceReturn > JUMPS_AFTER_MAIN) {
      end(new Ending.Abandoned("threads that never end after main has returned"));
    } else if (timekeeper.tryJump(living)) {
      sinceReturn += rootReturned ? 1 : 0;
      return true;
    } else if (!hasDeadline() && !hasOutsideWork() && !timekeeper.hasActiveOutsider()) {
      hang();
    }
    return false;
  }

  // ---- the end ----------------------------------------------------------------------------------

  void hang() {
    end(Hangs.describe(living));
  }

  /** Records the first failure. A test continues, so that its tear-down runs. */
  public void fail(Ending failure) {
    if (settings.program()) {
      end(failure);
    } else if (ending == null) {
      ending = failure;
      trace.close();
    }
  }

  /** Ends the schedule. An earlier failure remains its result. */
  public void end(Ending how) {
    if (!over) {
      over = true;
      ending = ending == null ? how : ending;
      trace.close();
      Cleanup.assignExits(settings.program(), how, all);
    }
  }

  // ---- state ------------------------------------------------------------------------------------

  public boolean isOver() {
    return over;
  }

  /** Returns the settings. This needs no lock. */
  public Settings settings() {
    return settings;
  }

  /** Returns the clock. This needs no lock. */
  public VirtualClock clock() {
    return clock;
  }

  /** Returns the threads that have not ended, oldest first. */
  public List<ProgramThread> living() {
    return living;
  }

  List<ProgramThread> all() {
    return all;
  }

  @Nullable ProgramThread running() {
    return running;
  }

  long steps() {
    return steps;
  }

  boolean hasDeadline() {
    return Timekeeper.nextDeadline(living) != ProgramThread.NEVER;
  }

  boolean hasOutsideWork() {
    return timekeeper.hasOutsideWork(living);
  }

  Outcome outcome() {
    Map<String, Thread> threads = new LinkedHashMap<>();
    for (ProgramThread thread : all) {
      threads.put(thread.id, thread.thread);
    }
    return new Outcome(
        ending == null ? new Ending.Passed() : ending,
        trace,
        threads,
        outsideCause,
        timekeeper.haste());
  }
}
