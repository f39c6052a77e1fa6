package dev.redflag.agent.mode.explore.tests;

import dev.redflag.agent.mode.explore.frameworks.Repeaters;
import dev.redflag.agent.mode.explore.worker.ControlledJvm;
import dev.redflag.runtime.mode.explore.schedule.Schedules;
import org.jspecify.annotations.Nullable;

/** Runs schedules in the test JVM itself, where classes are torn down and reported as usual. */
abstract class LocalTests implements ControlledTests {
  private final Repeaters repeaters = new Repeaters(this);

  @Override
  public final Repeaters repeaters() {
    return repeaters;
  }

  @Override
  public final boolean isWorker() {
    return false;
  }

  @Override
  public final void onClassEnd(@Nullable Throwable failure) {}

  @Override
  public final boolean isRepeating() {
    return repeaters.isRepeatingTestNg();
  }

  /** Interrupts the framework's own schedule for work that runs the schedules of a test. */
  static <T> T betweenSetUps(ControlledJvm.Task<T> work) {
    Schedules.endSetUp();
    try {
      return ControlledJvm.unobserved(work);
    } finally {
      Schedules.beginSetUp(0);
    }
  }
}
