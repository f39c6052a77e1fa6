package dev.redflag.explore.tests;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.replay.Rules;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Finds the threads that have started since this object was created. */
final class ThreadUse {
  /** How long to wait after a test for the threads that are still shutting down. */
  private static final long END_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Set<ThreadState> before = new HashSet<>(Threads.all());

  /** Returns the stems of the names of the threads that have started since, and that do not end. */
  Set<String> stillAlive() {
    long end = System.nanoTime() + END_NANOS;
    while (!started().isEmpty() && System.nanoTime() - end < 0) {
      Memory.U.park(false, END_NANOS / 20);
    }
    return started().stream()
        .map(thread -> Rules.stemOf(thread.getName()))
        .collect(Collectors.toSet());
  }

  /** Returns the living threads that have started since. */
  List<Thread> started() {
    return Threads.all().stream()
        .filter(state -> !before.contains(state) && state.thread.isAlive())
        .map(state -> state.thread)
        .toList();
  }
}
