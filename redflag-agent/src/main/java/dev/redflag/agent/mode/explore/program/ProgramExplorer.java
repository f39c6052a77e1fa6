package dev.redflag.agent.mode.explore.program;

import dev.redflag.agent.mode.explore.search.Explorer;
import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.output.StandardError;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.run.Notice;
import dev.redflag.report.text.Colors;
import dev.redflag.runtime.mode.explore.hook.ThreadHooks;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Explores the JVM's main class, alone or as one of several jobs that share a directory. */
public final class ProgramExplorer {
  private static final int SCHEDULES = 1_000;
  private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Explorer explorer;
  private final ExploreOptions options;
  private final @Nullable Path shared;
  private @Nullable Class<?> mainClass;
  private long lastProgress = System.nanoTime();
  private boolean showsProgress;

  /**
   * Creates an explorer for the class that the launcher loads.
   *
   * @param shared the directory of the launch, through which the jobs communicate
   */
  public ProgramExplorer(Explorer explorer, @Nullable Path shared) {
    this.explorer = explorer;
    this.options = explorer.options();
    this.shared = shared;
  }

  /** Returns true if this class is the program to explore. */
  public boolean claim(Class<?> candidate) {
    String name = candidate.getName();
    if (!options.program()
        || mainClass != null
        || candidate.getModule().isNamed()
        || Frames.isTool(name)
        || Program.mainMethod(candidate) == null) {
      return false;
    }
    mainClass = candidate;
    return true;
  }

  /** Explores the claimed class, and ends the JVM. The launcher sets the exit status. */
  public void run(String[] arguments) {
    if (mainClass == null) {
      throw new IllegalStateException("no main class was claimed");
    }
    String replayed = explorer.replayedSubject();
    if (replayed == null || replayed.equals(mainClass.getName())) {
      ThreadHooks.track();
      explore(new Program(mainClass, arguments));
    }
    System.exit(0);
  }

  private void explore(Program program) {
    int job = claimJob();
    int total = options.schedules() == 0 ? SCHEDULES : options.schedules();
    int share = (total + options.jobs() - 1 - job) / options.jobs();
    showsProgress = job == 0 && Colors.isTerminal(2);
    Explorer.Limits limits =
        new Explorer.Limits(
            share,
            options.millis(),
            explorer.seed() + job,
            done -> goOn(done * options.jobs(), total));
    if (explorer.explore(program, limits).failure() != null && options.jobs() > 1) {
      tryCreate("stop");
    }
    if (showsProgress) {
      StandardError.write("\r" + " ".repeat(60) + "\r");
    }
  }

  private boolean goOn(int done, int total) {
    if (System.nanoTime() - lastProgress < PROGRESS_NANOS) {
      return true;
    }
    lastProgress = System.nanoTime();
    if (showsProgress && done > 0) {
      StandardError.write("\rRedflag: schedule " + done + " of " + total + "\r");
    }
    return options.jobs() == 1 || done == 0 || !fileOf("stop").exists();
  }

  private int claimJob() {
    int job = 0;
    while (job < options.jobs() - 1 && !tryCreate("job-" + job)) {
      job++;
    }
    return job;
  }

  private boolean tryCreate(String name) {
    try {
      return fileOf(name).createNewFile();
    } catch (IOException e) {
      RunNotices.add(Notice.Kind.WARNING, "the jobs cannot communicate (" + e + ").");
      return false;
    }
  }

  private File fileOf(String name) {
    return new File(String.valueOf(shared), "explore-" + name);
  }
}
