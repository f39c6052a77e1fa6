package dev.redflag.agent.output;

import dev.redflag.report.session.CapturedRaces;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceSink;
import dev.redflag.runtime.thread.Threads;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Hands races from the racing threads to an agent thread, which classifies, suppresses and prints
 * them. All callers have the hooks off, so the hand-over adds no happens-before edge to the
 * program.
 */
@NullMarked
public final class BackgroundReports implements RaceSink, Runnable {
  /** A thread that finds this many tasks waiting helps with them, which bounds their memory. */
  private static final int CAPACITY = 1_000;

  /** Races come in bursts, and their threads should finish before this one competes with them. */
  private static final int HEAD_START_MILLIS = 5;

  private final RaceSink printer;
  private final @Nullable CapturedRaces captured;

  /** Its monitor is held only briefly, and also guards {@link #captured}. */
  private final Queue<Runnable> tasks = new ArrayDeque<>();

  /** Held while tasks run, so that they run in order and {@link #drain} waits for a running one. */
  private final Object running = new Object();

  private volatile boolean finished;

  /** Not a lambda, because linking one would hold the first racing thread for milliseconds. */
  private record Report(RaceSink printer, RaceRecord race, boolean repeat) implements Runnable {
    @Override
    public void run() {
      printer.race(race, repeat);
    }
  }

  private record Repetition(RaceSink printer, Captured race) implements Runnable {
    @Override
    public void run() {
      printer.inFurtherTest(race);
    }
  }

  /**
   * Creates the queue. The caller starts a thread that runs it.
   *
   * @param captured keeps the waiting races in case the JVM is killed; null without a launcher
   */
  public BackgroundReports(RaceSink printer, @Nullable CapturedRaces captured) {
    this.printer = printer;
    this.captured = captured;
  }

  /**
   * Runs the code of a hand-over once, so that the first racing thread does not have to load it.
   */
  public void warmUp(RaceRecord sample) {
    synchronized (tasks) {
      race(sample, false);
      inFurtherTest(() -> sample);
      tasks.clear();
      clearCaptured();
    }
  }

  @Override
  public void race(RaceRecord record, boolean repeat) {
    byte[] encoded = CapturedRaces.encode(record);
    synchronized (tasks) {
      if (captured != null) {
        captured.append(encoded);
      }
      tasks.add(new Report(printer, record, repeat));
      tasks.notifyAll();
    }
    helpIfNeeded();
  }

  /** Does not wake the agent thread, because nobody needs the result before the test ends. */
  @Override
  public void inFurtherTest(Captured occurrence) {
    synchronized (tasks) {
      tasks.add(new Repetition(printer, occurrence));
    }
    helpIfNeeded();
  }

  /** Does not wake the agent thread, because the race that needs this work is about to. */
  @Override
  public void defer(Runnable work) {
    synchronized (tasks) {
      tasks.add(work);
    }
  }

  private void helpIfNeeded() {
    if (finished || waiting() > CAPACITY) {
      drain();
    }
  }

  @Override
  public void drain() {
    synchronized (running) {
      // Threads that keep racing must not keep the caller here.
      for (int left = waiting(); left > 0; left--) {
        runNext();
      }
    }
  }

  /** Reports the waiting races. Later ones are reported in their own threads. */
  public void finish() {
    finished = true;
    drain();
    synchronized (tasks) {
      if (captured != null) {
        captured.close();
      }
    }
  }

  /** Reports races as they arrive, for the life of the JVM. */
  @Override
  public void run() {
    while (true) {
      try {
        awaitTask();
        Thread.sleep(HEAD_START_MILLIS);
      } catch (InterruptedException e) {
        continue; // A program may interrupt all threads, but this one has to go on.
      }
      // Only now, so that this thread takes no place in the vector clocks of a race-free program.
      Threads.current().enterRuntime();
      drain();
    }
  }

  private void awaitTask() throws InterruptedException {
    synchronized (tasks) {
      while (tasks.isEmpty()) {
        tasks.wait();
      }
    }
  }

  private int waiting() {
    synchronized (tasks) {
      return tasks.size();
    }
  }

  private void runNext() {
    Runnable task;
    synchronized (tasks) {
      task = tasks.poll();
    }
    try {
      if (task != null) {
        task.run();
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
    clearCaptured();
  }

  private void clearCaptured() {
    synchronized (tasks) {
      if (captured != null && tasks.isEmpty()) {
        captured.clear();
      }
    }
  }
}
