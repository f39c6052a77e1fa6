package dev.redflag.agent.mode.explore.search;

import dev.redflag.runtime.mode.explore.schedule.Outcome;
import dev.redflag.runtime.mode.explore.schedule.Settings;
import dev.redflag.runtime.mode.explore.strategy.Strategy;
import java.util.List;
import java.util.Set;

/** A program or a test that can run many times. */
public interface Subject {
  /** Returns the name of the main class or the test. */
  String name();

  /** Returns true if each run starts from a fresh state, and its threads end with it. */
  boolean isProgram();

  /** Runs one schedule. The caller has the detector's hooks on. */
  Outcome run(Settings settings, Strategy strategy);

  /** Returns the last lines that the latest schedule printed, if they were captured. */
  default List<String> output() {
    return List.of();
  }

  /** Returns the classes of the exceptions that the subject leaves uncaught when it passes. */
  default Set<String> toleratedExceptions() {
    return Set.of();
  }

  /** Returns true if the subject has passed without the scheduler, and nobody has marked it. */
  default boolean hasPassedUncontrolled() {
    return false;
  }

  /** Runs a subject that {@link #hasPassedUncontrolled} so again, and returns true if it passes. */
  default boolean passesUncontrolled() {
    return false;
  }
}
