package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.memory.Access;
import dev.redflag.explore.runtime.memory.MemoryModel;
import dev.redflag.explore.runtime.memory.Rewind;
import dev.redflag.explore.runtime.memory.Variable;
import dev.redflag.explore.runtime.memory.Write;
import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.explore.runtime.schedule.StaleRead.Message;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.mode.replay.StaleChoice;
import dev.redflag.runtime.thread.ThreadState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets the strategy of a schedule choose among the values that the {@link MemoryModel} allows. The
 * thread that has the turn calls it, and so does the scheduler between two turns.
 */
public final class StaleReads {
  /** A loop that is still not known to be endless after this many stale reads sees the write. */
  private static final int MAX_REPEATS = 2 * Progress.MIN_STEPS;

  private final MemoryModel model = new MemoryModel();
  private final Strategy strategy;
  private final Trace trace;
  private final Progress progress;
  private final Map<String, Reader> readers = new HashMap<>();

  /** What completes the access that is under way. Written under this object's monitor. */
  private volatile @Nullable Runnable completion;

  private volatile boolean stopped;

  /** The point of the running thread's step, until an access has used it. */
  private Point stepPoint = Point.NONE;

  /** The state of one thread. */
  private static final class Reader {
    final Map<String, Integer> occurrences = new HashMap<>();

    /** The write that a loop keeps reading, as if a compiler had moved the read before it. */
    @Nullable Write hoisted;

    Point hoistedAt = Point.NONE;
    int repeats;

    /** Whether the last repeated read was the only way out of its loop. */
    boolean isStuck;

    boolean hasWaited;

    /** By the id of a writer, the latest of its writes that this thread has read. */
    final Map<String, Receipt> received = new HashMap<>();

    void receive(Write write, Access read) {
      Receipt last = received.get(write.access().thread());
      if (last == null || write.follows(last.write)) {
        received.put(write.access().thread(), new Receipt(write, read));
      }
    }

    /** Returns the accesses that should have published a write which this thread has missed. */
    @Nullable Message causeOf(Write missed) {
      Receipt last = received.get(missed.access().thread());
      return (last != null && last.write.follows(missed))
          ? new Message(last.write.access(), last.read)
          : null;
    }
  }

  private record Receipt(Write write, Access read) {}

  StaleReads(Strategy strategy, Trace trace, Progress progress) {
    this.strategy = strategy;
    this.trace = trace;
    this.progress = progress;
  }

  public MemoryModel model() {
    return model;
  }

  /** Returns true if the rest of the schedule has no stale reads. */
  public boolean isStopped() {
    return stopped;
  }

  /** Ends stale reads, because a thread runs without the turn. Any thread may call this. */
  public synchronized void stop() {
    stopped = true;
    complete();
  }

  /** Returns true if an access has not been completed yet. */
  public boolean isPending() {
    return completion != null;
  }

  /** Completes the access that is under way. One that has thrown is completed by the next event. */
  public synchronized void complete() {
    Runnable pending = completion;
    completion = null;
    if (pending != null) {
      pending.run();
    }
  }

  private Reader readerOf(ProgramThread thread) {
    Reader reader = readers.get(thread.id);
    if (reader == null) {
      reader = new Reader();
      readers.put(thread.id, reader);
    }
    return reader;
  }

  /** Notes the step that a thread is about to take. Yielding and sleeping do not synchronize. */
  void onStep(ProgramThread thread) {
    Reader reader = readerOf(thread);
    Decision step = Decision.pendingIn(thread);
    stepPoint = step.isInProject() ? step.point() : Point.NONE;
    reader.hasWaited |= step.resumes();
    boolean synchronizes =
        switch (step.operation()) {
          case READ, WRITE, YIELD, LOOP -> false;
          default -> stepPoint != reader.hoistedAt && !step.call().method.equals("sleep");
        };
    if (synchronizes) {
      reader.hoisted = null;
    }
  }

  /** Notes that a thread gives up the turn. */
  void onStop(ProgramThread thread) {
    complete();
    trace.setDroppedValues(model.dropped());
    Reader reader = readerOf(thread);
    if (reader.hoisted != null && reader.isStuck) {
      progress.discount();
    }
  }

  /** Runs before a fence. */
  public void onFence(ProgramThread me, boolean acquires, boolean releases) {
    readerOf(me).hoisted = null;
    model.fence(me.detectorState(), acquires, releases);
  }

  /**
   * Runs before an access. {@link #complete} must follow it.
   *
   * @param watches whether the variable needs a history
   */
  public void onAccess(ProgramThread me, Variable variable, Access access, boolean watches) {
    Reader reader = readerOf(me);
    ThreadState t = me.detectorState();
    boolean isStep = access.point() == stepPoint;
    stepPoint = Point.NONE;
    if (reader.hasWaited) {
      reader.hasWaited = false;
      model.resume(t);
    }
    if (access.has(AccessModes.ATOMIC)) {
      reader.hoisted = null;
    }
    if (access.has(AccessModes.WRITE)) {
      if (access.has(AccessModes.READ)) {
        reader.receive(model.latestWrite(variable), access);
      }
      await(model.beginWrite(t, variable, access, watches));
    } else {
      read(me, variable, access, isStep ? model.olderWrites(t, variable, access) : List.of());
    }
  }

  private synchronized void await(Runnable pending) {
    completion = pending;
  }

  private void read(ProgramThread me, Variable variable, Access access, List<Write> older) {
    Reader reader = readerOf(me);
    Write latest = model.latestWrite(variable);
    Write stale = null;
    StaleChoice choice = null;
    if (reader.hoisted != null && access.point() == reader.hoistedAt) {
      reader.repeats++;
      reader.isStuck = isOnlyExit(me, access.point());
      stale =
          (reader.repeats < MAX_REPEATS && older.contains(reader.hoisted)) ? reader.hoisted : null;
      reader.hoisted = stale;
    } else if (!older.isEmpty() && trace.isOpen()) {
      choice = choose(me, access, older.size());
      stale = choice == null ? null : older.get(choice.age() - 1);
    }

    if (stale == null || !tryRewind(me, variable, stale)) {
      model.read(me.detectorState(), variable, access, latest);
      reader.receive(latest, access);
      return;
    }
    model.read(me.detectorState(), variable, access, stale);
    if (choice != null) {
      record(reader, choice, variable, access, stale, latest);
    }
  }

  private static boolean isOnlyExit(ProgramThread me, Point read) {
    return read.onlyExit || (read.inGetter && me.call.onlyExit);
  }

  private synchronized boolean tryRewind(ProgramThread me, Variable variable, Write older) {
    completion = stopped ? null : Rewind.to(older, variable, me.detectorState());
    return completion != null;
  }

  private @Nullable StaleChoice choose(ProgramThread me, Access access, int ages) {
    Point point = access.point();
    String site = point.subject + ';' + Point.methodOf(point.location);
    Map<String, Integer> occurrences = readerOf(me).occurrences;
    int occurrence = occurrences.getOrDefault(site, 0) + 1;
    occurrences.put(site, occurrence);
    boolean mayLast =
        !access.has(AccessModes.ATOMIC)
            && (point.inLoop || isOnlyExit(me, point) || me.call.inLoop || me.outerCall.inLoop);
    SchedulerLock.lock();
    try {
      return strategy.chooseStale(new StaleChoice(me.id, site, occurrence, ages, mayLast));
    } finally {
      SchedulerLock.unlock();
    }
  }

  private void record(
      Reader reader,
      StaleChoice choice,
      Variable variable,
      Access read,
      Write stale,
      Write latest) {
    if (choice.lasts()) {
      reader.hoisted = stale;
      reader.hoistedAt = read.point();
      reader.repeats = 0;
      reader.isStuck = false;
    }
    Message cause = reader.causeOf(latest);
    Object value = Values.copyOf(variable.decode(stale.value()));
    Object missed = Values.copyOf(variable.decode(latest.value()));
    SchedulerLock.lock();
    try {
      trace.addStaleRead(
          new StaleRead(
              trace.steps().size() - 1, choice, read, value, latest.access(), missed, cause));
    } finally {
      SchedulerLock.unlock();
    }
  }
}
