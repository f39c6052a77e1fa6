package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThread.Status;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.schedule.Ending.Cause;
import dev.redflag.explore.runtime.strategy.Pollers;
import dev.redflag.explore.runtime.strategy.Stalling;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.explore.runtime.strategy.WakeUp;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model of one schedule: which threads can run, and which one has the turn. It never blocks or
 * wakes a thread. Every method needs the scheduler's lock.
 *
 * <p>After its end, a scheduler still records the threads that arrive or are woken, until the next
 * one inherits them.
 */
public final class Scheduler {
  /** How often a thread may repeat an operation before others run. The seed selects one. */
  private static final int[] SPIN_LIMITS = {8, 64, 512};

  /** After this many steps without a new point, threads are demoted randomly, which is fair. */
  private static final int UNFAIR_STEPS = 5_000;

  private static final int DEMOTION_PERIOD = 32;

  /** From then on, a ready thread waits at most about this many steps for its turn. */
  private static final int STARVED_STEPS = 1_000;

  private final Settings settings;
  private final Strategy strategy;
  private final Dice dice;
  private final int spinLimit;
  private final Roster roster;
  private final List<ProgramThread> living;
  private final VirtualClock clock;
  private final Outside outside = new Outside();
  private final Timekeeper timekeeper;
  private final Referee referee;
  private final Trace trace = new Trace();
  private final Progress progress = new Progress();
  private final @Nullable StaleReads staleReads;

  /** Scratch lists of {@link #dispatch}. */
  private final List<ProgramThread> ready = new ArrayList<>();

  private final List<ProgramThread> waiting = new ArrayList<>();
  private final List<ProgramThread> owners = new ArrayList<>();

  private @Nullable ProgramThread running;

  /** The thread of the last step, unless it has yielded. */
  private @Nullable ProgramThread previous;

  private long steps;

  public Scheduler(Settings settings, Strategy strategy) {
    this.settings = settings;
    this.strategy = strategy;
    this.dice = new Dice(settings.seed());
    this.spinLimit = SPIN_LIMITS[dice.nextInt(SPIN_LIMITS.length)];
    this.roster = new Roster(settings.seed());
    this.living = roster.living;
    this.clock = new VirtualClock(settings.startNanos(), settings.startMillis());
    this.timekeeper = new Timekeeper(clock, settings, outside, progress);
    this.referee = new Referee(settings, roster, trace, progress);
    this.staleReads =
        (settings.rules().weakMemory() && strategy.readsStale())
            ? new StaleReads(strategy, trace, progress)
            : null;
  }

  // ---- threads ----------------------------------------------------------------------------------

  /** Adds the thread that runs {@code main} or the test. It has the turn. */
  public void addRoot(ProgramThread root) {
    roster.addNew(null, root);
    root.status = Status.RUNNING;
    strategy.onArrival(root);
    root.steps = 1;
    running = root;
    previous = root;
  }

  /** Takes over the threads that the previous schedule has left behind. */
  public void inherit(Scheduler earlier) {
    for (ProgramThread thread : earlier.living) {
      if (thread.controlled && !living.contains(thread)) {
        roster.addOlder(thread, earlier.settings.isSetUp());
        strategy.onArrival(thread);
      }
    }
  }

  /**
   * Adds a thread that is about to be started.
   *
   * @param parent the thread that starts it, or null for a service of the JVM
   */
  public void addChild(@Nullable ProgramThread parent, ProgramThread child) {
    roster.addNew(parent, child);
    child.unstarted = true;
    arrive(child, Operation.START, null, null);
  }

  /** Removes a thread that has ended. */
  public void remove(ProgramThread thread) {
    thread.status = Status.ENDED;
    thread.controlled = false;
    thread.forgetThread();
    living.remove(thread);
    vacate(thread);
    if (thread.index == 0 && settings.isProgram()) {
      referee.onReturned(thread);
    }
  }

  /** Notes that a test or a set-up has returned. Its thread takes no more steps. */
  public void onReturned(ProgramThread thread) {
    thread.status = Status.READY;
    living.remove(thread);
    vacate(thread);
    referee.onReturned(thread);
  }

  // ---- transitions ------------------------------------------------------------------------------

  /**
   * Stops a thread before an operation. It gives up the turn if it has it.
   *
   * @param monitor the monitor that must be free for the operation
   */
  public void arrive(
      ProgramThread thread,
      Operation operation,
      @Nullable Object target,
      @Nullable Object monitor) {
    thread.monitor = monitor;
    if (operation == Operation.LOOP) {
      referee.onLoop();
    }
    stop(thread, Status.READY, operation, target);
    if (thread.repetitions.count(thread.point, target, weight(operation), spinLimit)) {
      demote(thread);
    }
  }

  /** Blocks a thread. It gives up the turn if it has it. */
  public void block(ProgramThread thread, Wait wait) {
    thread.wait = wait;
    thread.monitor = thread.releasedMonitor();
    thread.notified = false;
    thread.wokeSpuriously = false;
    stop(thread, Status.BLOCKED, Operation.RESUME, thread.monitor);
    thread.repetitions.clear();
  }

  /** Ends the wait of a blocked thread. */
  public void wake(ProgramThread thread) {
    thread.status = Status.READY;
  }

  /** Takes the turn from a thread that has been blocked outside the model since a real time. */
  public void stall(ProgramThread thread, String cause, long sinceNanos) {
    thread.status = Status.STALLED;
    if (staleReads != null) {
      staleReads.stop();
    }
    referee.markUncontrolled(cause);
    clock.flowSince(sinceNanos);
    vacate(thread);
  }

  private void stop(
      ProgramThread thread, Status status, Operation operation, @Nullable Object target) {
    thread.status = status;
    thread.operation = operation;
    thread.target = target;
    progress.onStop(thread.iterations > 0 || status == Status.BLOCKED);
    thread.iterations = 0;
    thread.entersCall = thread.freshCall;
    thread.freshCall = false;
    strategy.onArrival(thread);
    if (progress.repeated() > UNFAIR_STEPS && dice.nextInt(DEMOTION_PERIOD) == 0) {
      demote(thread);
    }
    vacate(thread);
    if (thread.monitor != null || thread.isBlocked()) {
      referee.checkCycle(thread);
    }
  }

  private void demote(ProgramThread thread) {
    strategy.demote(thread);
    previous = previous == thread ? null : previous;
  }

  private int weight(Operation operation) {
    if (operation == Operation.LOOP) {
      return spinLimit;
    }
    return operation == Operation.YIELD ? spinLimit / 4 : 1;
  }

  private void vacate(ProgramThread thread) {
    if (staleReads != null && running == thread) {
      staleReads.onStop(thread);
    }
    running = running == thread ? null : running;
  }

  // ---- decisions --------------------------------------------------------------------------------

  /** Notes that the thread with the turn notifies a monitor. */
  public void onNotify(Object monitor, boolean all) {
    trace.addNotification(monitor, all);
  }

  /** Returns the thread that {@code notify} wakes. */
  public ProgramThread chooseWaiter(List<ProgramThread> waiters) {
    if (waiters.size() == 1 || isOver()) {
      return waiters.get(0);
    }
    ProgramThread chosen = strategy.chooseWaiter(waiters);
    Decision step = new Decision(chosen.id, Operation.NOTIFIED, chosen.point, chosen.call, false);
    record(step, chosen.target, true, false);
    return chosen;
  }

  /**
   * Chooses the next thread if none has the turn.
   *
   * @return the thread to wake, or null if none can run now or the schedule is {@linkplain #isOver
   *     over}
   */
  public @Nullable ProgramThread dispatch() {
    if (running != null || isOver()) {
      return null;
    }
    referee.beforeStep();
    Cause endless = causeOfEndlessLoop();
    Wait.Resource client = endless == null ? null : awaitedClient();
    if (client != null && !client.isAvailable()) {
      return null; // The watchdog tries again, until the client is overdue.
    } else if (client != null) {
      progress.restart(steps, clock.now());
    } else if (endless != null) {
      referee.endLoop(endless, steps);
    }
    while (!isOver()) {
      classifyThreads();
      WakeUp early = waiting.isEmpty() ? null : strategy.wakeEarly(ready, waiting, clock.now());
      if (early != null) {
        return run(wakeEarly(early));
      } else if (!ready.isEmpty() && (waiting.isEmpty() || !strategy.waitsForOutside(waiting))) {
        promoteStarved();
        return run(strategy.choose(ready));
      } else if (!ready.isEmpty() || !tryAdvance()) {
        clock.flowSince(System.nanoTime());
        break;
      }
    }
    return null;
  }

  /** Demotion alone is not fair, because threads that conflict keep drawing new priorities. */
  private void promoteStarved() {
    for (int i = 0; progress.repeated() > UNFAIR_STEPS && i < ready.size(); i++) {
      if (steps - ready.get(i).lastStep > STARVED_STEPS) {
        ready.get(i).priority = 1;
      }
    }
  }

  private @Nullable Cause causeOfEndlessLoop() {
    return (referee.mayBeEndless() && !isOver() && !hasOutsideWork())
        ? progress.endless(settings.rules().endlessAfter(), steps, clock.now(), living)
        : null;
  }

  /** Sorts the threads that need no taken monitor into those that are ready and the others. */
  private void classifyThreads() {
    ready.clear();
    waiting.clear();
    owners.clear();
    long now = clock.now();
    for (int i = 0; i < living.size(); i++) {
      ProgramThread thread = living.get(i);
      Wait.Resource resource = thread.awaitedResource();
      if (thread.deadline() <= now || (resource != null && resource.isAvailable())) {
        wake(thread);
      }
      if (!thread.held.isEmpty()) {
        owners.add(thread);
      }
    }
    boolean noCarrier = Carriers.areExhausted(settings.rules().carriers(), living);
    for (int i = 0; i < living.size(); i++) {
      ProgramThread thread = living.get(i);
      Object monitor = thread.monitor;
      boolean starves = noCarrier && Carriers.isUnmounted(thread);
      if (!starves && (monitor == null || Hangs.ownerOf(monitor, thread, owners) == null)) {
        (thread.status == Status.READY ? ready : waiting).add(thread);
      }
    }
  }

  private ProgramThread wakeEarly(WakeUp early) {
    ProgramThread thread = early.thread();
    boolean spurious = early.kind() == WakeUp.Kind.SPURIOUS;
    thread.wokeSpuriously = spurious;
    thread.operation = spurious ? Operation.SPURIOUS : Operation.TIMEOUT;
    if (spurious || ready.isEmpty()) {
      trace.addEarlyWakeUp(early.kind(), null, 0, false);
    } else {
      ProgramThread stalled =
          (previous != null && ready.contains(previous)) ? previous : ready.get(0);
      long nanos = thread.deadline() - clock.now();
      trace.addEarlyWakeUp(early.kind(), Decision.pendingIn(stalled), nanos, Pollers.polls(thread));
    }
    if (early.kind() == WakeUp.Kind.HASTY) {
      timekeeper.markHaste();
    }
    if (!spurious) {
      clock.advanceTo(thread.deadline());
    }
    return thread;
  }

  private ProgramThread run(ProgramThread chosen) {
    boolean preempts = previous != null && previous != chosen && ready.contains(previous);
    long deadline = Stalling.nextDeadline(waiting);
    if (deadline != Wait.NEVER) {
      trace.addDeadline(deadline - clock.now());
    }
    record(Decision.pendingIn(chosen), chosen.target, ready.size() > 1, preempts);
    for (int i = 0; i < ready.size(); i++) {
      if (ready.get(i) != chosen && ready.get(i).conflictsWith(chosen)) {
        trace.addOrder(chosen.point, ready.get(i).point);
      }
    }
    timekeeper.onStep(chosen, progress.onStep(chosen, steps, clock.now()), ready, living);
    if (staleReads != null) {
      staleReads.onStep(chosen);
    }
    chosen.status = Status.RUNNING;
    chosen.target = null;
    chosen.steps++;
    chosen.lastStep = ++steps;
    running = chosen;
    previous = chosen;
    return chosen;
  }

  Trace trace() {
    return trace;
  }

  private void record(Decision step, @Nullable Object target, boolean decided, boolean preempts) {
    if (!settings.isSetUp()) {
      trace.add(step, target, decided, preempts);
    }
  }

  /** Advances time when no thread can run. Otherwise the schedule is over, or it must wait. */
  private boolean tryAdvance() {
    referee.beforeJump();
    if (!isOver() && !mayBeWokenLate() && !hasOutsideWork()) {
      referee.checkLongWait(clock.now());
      referee.noteTimeout();
    }
    if (!isOver() && timekeeper.tryJump(living)) {
      referee.onJump();
      return true;
    } else if (!hasDeadline() && !hasOutsideWork() && !mayBeWokenLate()) {
      hang();
    }
    return false;
  }

  /** Returns true if the watchdog must let some real time pass before it declares a hang. */
  private boolean mayBeWokenLate() {
    for (ProgramThread thread : living) {
      Wait.Resource resource = thread.awaitedResource();
      if (resource != null && resource.owner() == null) {
        return true;
      }
    }
    return outside.isInvolved();
  }

  /** Ends a schedule in which no thread can run. */
  void hang() {
    if (outside.isInvolved()) {
      timekeeper.markHaste();
    }
    referee.end(Hangs.describe(Cause.BLOCKED, living, settings.rules(), Long.MAX_VALUE));
  }

  /** Returns true if only a client in another process can let the schedule go on. */
  boolean needsClient() {
    return awaitedClient() != null && (!hasDeadline() || causeOfEndlessLoop() != null);
  }

  /** A replay does not wait for a client that has not come to its recording either. */
  private Wait.@Nullable Resource awaitedClient() {
    return strategy.hasReplayedAll() ? null : timekeeper.awaitedClient(living);
  }

  /** Ends a schedule to which no client has come. */
  void endUnserved() {
    referee.end(Hangs.describe(Cause.UNSERVED, living, settings.rules(), Long.MAX_VALUE));
  }

  /** Ends a schedule at its time limit. */
  void endOverTime() {
    if (needsClient()) {
      endUnserved();
    } else if (referee.mayBeEndless() && !hasOutsideWork()) {
      referee.endLoop(Cause.OVERRUN, steps);
    } else {
      referee.end(new Ending.Abandoned(Ending.Abandoned.TIME_LIMIT));
    }
  }

  // ---- state ------------------------------------------------------------------------------------

  /** Returns true if another thread of the schedule holds a monitor. */
  public boolean isHeldByOther(Object monitor, ProgramThread asking) {
    return Hangs.ownerOf(monitor, asking, living) != null;
  }

  public boolean isOver() {
    return referee.isOver();
  }

  /** Returns the settings. This needs no lock. */
  public Settings settings() {
    return settings;
  }

  /** Returns the clock. This needs no lock. */
  public VirtualClock clock() {
    return clock;
  }

  /** Returns the stale reads, if the schedule may have any. This needs no lock. */
  public @Nullable StaleReads staleReads() {
    return staleReads;
  }

  public Referee referee() {
    return referee;
  }

  public Outside outside() {
    return outside;
  }

  /** Returns the threads that have not ended. */
  public List<ProgramThread> living() {
    return living;
  }

  List<ProgramThread> all() {
    return roster.all;
  }

  public @Nullable ProgramThread running() {
    return running;
  }

  long steps() {
    return steps;
  }

  boolean hasDeadline() {
    return Timekeeper.nextDeadline(living) != Wait.NEVER;
  }

  boolean hasOutsideWork() {
    return timekeeper.hasOutsideWork(living);
  }

  public Outcome outcome() {
    return referee.outcome(timekeeper.wasHasty());
  }
}
