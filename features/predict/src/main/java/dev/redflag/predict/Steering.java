package dev.redflag.predict;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies the plan of {@code redflag confirm} in this JVM: during single schedules if the plan asks
 * for the scheduler, and otherwise throughout the run.
 */
@NullMarked
public final class Steering {
  private final SteeringPlan plan;
  private final Path directory;
  private volatile @Nullable Rendezvous rendezvous;
  private volatile boolean reached;
  private volatile Waiting waiting = new Waiting();

  private Steering(SteeringPlan plan, Path directory) {
    this.plan = plan;
    this.directory = directory;
    if (!plan.scheduled()) {
      start(1);
    }
  }

  /** Returns the steering that the launcher has asked for in its directory, if any. */
  static @Nullable Steering read(@Nullable Path directory) throws IOException {
    SteeringPlan plan = directory == null ? null : SteeringPlan.read(directory);
    return (plan == null || directory == null) ? null : new Steering(plan, directory);
  }

  /** Returns true if the launcher has asked in its directory for steering under the scheduler. */
  public static boolean isScheduled(@Nullable Path directory) throws IOException {
    SteeringPlan plan = directory == null ? null : SteeringPlan.read(directory);
    return plan != null && plan.scheduled();
  }

  public SteeringPlan plan() {
    return plan;
  }

  /** Lets a scheduler hold the threads back. It must be called before the program starts. */
  public void waitBy(Waiting scheduler) {
    waiting = scheduler;
    if (!plan.scheduled()) {
      start(1);
    }
  }

  /** Holds threads back from now on, for a multiple of the plan's time. */
  public void start(int patience) {
    rendezvous = new Rendezvous(plan, directory, (long) patience * plan.waitMillis(), waiting);
  }

  /** Stops holding threads back, and returns the threads that have met. */
  public List<Thread> stop() {
    Rendezvous last = rendezvous;
    rendezvous = null;
    return last == null ? List.of() : last.met();
  }

  /** Returns true if a thread has reached a point of the plan since the last call. */
  public boolean takeReached() {
    boolean result = reached;
    reached = false;
    return result;
  }

  /** Passes a result to the launcher. */
  public void report(SteeringResult result) throws IOException {
    result.write(directory);
  }

  void arrive(@Nullable Object target, @Nullable Object key, int parties) {
    reached = true;
    Rendezvous current = rendezvous;
    if (current != null) {
      current.arrive(target, key, parties);
    }
  }

  void pass() {
    Rendezvous current = rendezvous;
    if (current != null) {
      current.pass();
    }
  }
}
