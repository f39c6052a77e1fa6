package dev.redflag.build;

import dev.redflag.agent.options.OptionException;
import dev.redflag.analysis.run.Run;
import dev.redflag.deep.DeepOptions;
import dev.redflag.deep.DeepRun;
import dev.redflag.deep.TestSuite;
import dev.redflag.scan.change.Diff;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The deep search of one build, which collects the executions of tests as they end. */
public final class DeepBuild {
  /**
   * The subdirectory of the report that holds a copy of it. Each later build replaces the report
   * itself, even one that only repeats an entry.
   */
  public static final String KEPT = "deep";

  /** Scans the main classes of the build. */
  public interface Scanning {
    BuildScan scan() throws BuildException;
  }

  private final DeepRun run;
  final @Nullable Diff diff;
  private final List<TestSuite> suites = new CopyOnWriteArrayList<>();
  private volatile @Nullable BuildScan scan;

  /** Announces the search. Call this before the first test runs. */
  public DeepBuild(BuildOptions options, Consumer<String> console) throws BuildException {
    diff = options.diff();
    run =
        new DeepRun(
            Objects.requireNonNull(options.deep()), diff == null ? null : diff::baseOf, console);
    console.accept(DeepOptions.INTRODUCTION);
    console.accept(DeepOptions.firstStep());
  }

  /** Adds tests whose options were written, and whose ordinary run is about to start. */
  public void add(TestSuite suite) throws BuildException {
    suites.add(suite);
    perform(() -> run.watch(suite));
  }

  /**
   * Reports that the ordinary run of some tests has ended.
   *
   * @param hasServers whether they may need servers that the build stops next; they are then
   *     repeated at once
   * @param later the number of suites that are still to come
   */
  public void onEnd(Path directory, boolean hasServers, int later) throws BuildException {
    for (TestSuite suite : suites) {
      // The base of a change is compiled late, when Gradle has named the compile class path.
      if (suite.directory().equals(directory) && (hasServers || diff == null)) {
        perform(hasServers ? () -> run.repeatNow(suite, later) : () -> run.onEnd(suite));
      }
    }
  }

  /** Ends the search, and deletes its private files. The results stay available. */
  public void close() {
    run.close();
    if (diff != null) {
      diff.close();
    }
  }

  public DeepRun run() {
    return run;
  }

  /** Runs all steps that follow the ordinary run. */
  public void execute(Scanning scanning) throws BuildException {
    perform(() -> run.execute(loaded -> scanWith(scanning)));
  }

  interface Work {
    void run() throws IOException, OptionException, InterruptedException;
  }

  static void perform(Work work) throws BuildException {
    try {
      work.run();
    } catch (IOException | OptionException e) {
      throw new BuildException("Redflag cannot repeat the tests", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BuildException("Redflag was interrupted.");
    }
  }

  private Run scanWith(Scanning scanning) throws IOException {
    try {
      BuildScan result = scanning.scan();
      scan = result;
      return result.run();
    } catch (BuildException e) {
      throw new IOException(String.valueOf(e.getMessage()).replaceAll("^Redflag: |\\.$", ""), e);
    }
  }

  /**
   * Fails the build as the result demands. The details follow at the end of the build.
   *
   * @param bugs whether bugs count; they do not while a baseline is being written
   */
  public void check(BuildResult result, boolean bugs) throws BuildException {
    if (result.isEmpty() && scan == null) {
      throw new BuildException(
          "Redflag checked nothing, because no test ran and no class was scanned.");
    }
    result.check(false, false);
    if (bugs && !result.passes()) {
      throw new BuildException("Redflag fails the build, because " + result.reason() + ".");
    }
    BuildScan scanned = scan;
    if (scanned != null) {
      scanned.check();
    }
  }
}
