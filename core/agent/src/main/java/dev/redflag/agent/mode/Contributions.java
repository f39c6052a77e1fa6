package dev.redflag.agent.mode;

import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.transform.Feature;
import dev.redflag.analysis.run.Sharing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * What the mode and the features add to a fully instrumented run. Only the thread that starts the
 * agent changes it, and each list keeps the order in which it was filled.
 */
@NullMarked
public final class Contributions {
  private final List<Feature> hooks = new ArrayList<>();
  private final List<FrameworkAdapter.Factory> adapters = new ArrayList<>();
  private final List<Runnable> atTestStart = new ArrayList<>();
  private final List<UnaryOperator<Sharing>> toSharing = new ArrayList<>();
  private boolean isScheduled;

  /** Adds hooks, which run inside those that were added before. */
  public void addHooks(Feature feature) {
    hooks.add(feature);
  }

  /** Adds the hooks of a scheduler that controls the program's threads. */
  public void addScheduler(Feature points) {
    isScheduled = true;
    addHooks(points);
  }

  public void addAdapters(FrameworkAdapter.Factory factory) {
    adapters.add(factory);
  }

  public void addAtTestStart(Runnable action) {
    atTestStart.add(action);
  }

  /** Adds to the part of the report that says what the tests have shared. */
  public void addToSharing(UnaryOperator<Sharing> addition) {
    toSharing.add(addition);
  }

  public boolean isScheduled() {
    return isScheduled;
  }

  public List<Feature> hooks() {
    return List.copyOf(hooks);
  }

  public List<FrameworkAdapter.Factory> adapters() {
    return List.copyOf(adapters);
  }

  /** Runs the actions for the start of a test. */
  public void onTestStart() {
    atTestStart.forEach(Runnable::run);
  }

  /** Returns a report of sharing with all additions. */
  public Sharing complete(Sharing recorded) {
    Sharing sharing = recorded;
    for (UnaryOperator<Sharing> addition : toSharing) {
      sharing = addition.apply(sharing);
    }
    return sharing;
  }
}
