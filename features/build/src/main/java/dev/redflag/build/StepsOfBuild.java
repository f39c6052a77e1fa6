package dev.redflag.build;

import dev.redflag.deep.SelectedRun;
import dev.redflag.deep.SelectedSteps;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Runs the steps that the options or a baseline select after each execution of a build's tests.
 * Safe for use by several threads.
 */
public final class StepsOfBuild implements AutoCloseable {
  private final Consumer<String> console;
  private final List<SelectedRun> all = new CopyOnWriteArrayList<>();
  private final Map<TestRun, SelectedRun> waiting = new ConcurrentHashMap<>();

  /** The part of the option {@code total} that is used. Guarded by this object. */
  private long usedMillis;

  public StepsOfBuild(Consumer<String> console) {
    this.console = console;
  }

  /** Adds tests whose options were written, and whose ordinary run is about to start. */
  public void add(TestRun run, BuildOptions options) throws BuildException {
    SelectedSteps steps = options.steps();
    if (steps != null) {
      DeepBuild.perform(
          () -> {
            SelectedRun selected =
                new SelectedRun(
                    steps, run.directory(), true, console, options.suppressions()::applyTo);
            all.add(selected);
            waiting.put(run, selected);
          });
    }
  }

  /**
   * Repeats the tests of a run that has ended, unless that has been done. One run is repeated at a
   * time.
   *
   * @param later the number of runs that are still to come
   */
  public synchronized void repeat(TestRun run, int later) throws BuildException {
    SelectedRun selected = waiting.remove(run);
    if (selected != null && Files.isDirectory(run.directory())) {
      DeepBuild.perform(() -> usedMillis += selected.execute(usedMillis, later));
    }
  }

  /** Returns the runs whose tests have not been repeated. */
  public List<TestRun> waiting() {
    return List.copyOf(waiting.keySet());
  }

  @Override
  public void close() {
    all.forEach(SelectedRun::close);
  }
}
