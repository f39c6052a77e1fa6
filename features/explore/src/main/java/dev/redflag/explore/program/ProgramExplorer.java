package dev.redflag.explore.program;

import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.output.StandardError;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.run.Notice;
import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.search.Forcing;
import dev.redflag.explore.search.Limits;
import dev.redflag.explore.search.SearchListener;
import dev.redflag.explore.search.SearchResult;
import dev.redflag.explore.worker.ControlledJvm;
import dev.redflag.explore.worker.Investigation;
import dev.redflag.explore.worker.OtherJvm;
import dev.redflag.explore.worker.Results;
import dev.redflag.explore.worker.Worker;
import dev.redflag.explore.worker.WorkerChannel;
import dev.redflag.report.text.Colors;
import dev.redflag.runtime.thread.OwnPackages;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Explores the JVM's main class, alone or as one of several jobs that share a directory. */
public final class ProgramExplorer implements SearchListener {
  private static final int SCHEDULES = 1_000;
  private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final ControlledJvm jvm;

  /** The result of the first search. Any further one needs new JVMs. */
  private @Nullable SearchResult inThisJvm;

  private final Results results;
  private final ExploreOptions options;
  private final @Nullable Path shared;
  private @Nullable Class<?> mainClass;
  private long lastProgress = System.nanoTime();
  private boolean showsProgress;
  private boolean cancelled;

  /**
   * Creates an explorer for the class that the launcher loads.
   *
   * @param shared the directory of the launch, through which the jobs communicate
   */
  public ProgramExplorer(ControlledJvm jvm, @Nullable Path shared) {
    this.jvm = jvm;
    this.results = jvm.results();
    this.options = results.options();
    this.shared = shared;
  }

  /** Returns true if this class is the program to explore. */
  public boolean claim(Class<?> candidate) {
    String name = candidate.getName();
    if (!options.program()
        || mainClass != null
        || candidate.getModule().isNamed()
        || Frames.isTool(name)
        || OwnPackages.contains(name)
        || Program.mainMethod(candidate) == null) {
      return false;
    }
    if (jvm.replay() != null && jvm.replay().subject().contains("#")) {
      return false; // The class launches the test that is replayed.
    }
    mainClass = candidate;
    jvm.project().setSubject(name);
    return true;
  }

  public boolean hasClaimed() {
    return mainClass != null;
  }

  /** Explores the claimed class, and ends the JVM. The launcher sets the exit status. */
  public void run(String[] arguments) {
    Class<?> claimed = Objects.requireNonNull(mainClass);
    WorkerChannel channel = jvm.channel();
    ProgramInput input =
        new ProgramInput(
            channel == null
                ? System.in
                : ControlledJvm.unobserved(
                    () -> new FileInputStream(channel.directory().input().toFile())));
    Program program =
        new Program(claimed, arguments, input, channel != null || jvm.replay() != null);
    System.exit(ControlledJvm.unobserved(() -> run(program, List.of(arguments), input)));
  }

  private int run(Program program, List<String> arguments, ProgramInput input) throws IOException {
    if (jvm.channel() != null) {
      jvm.channel().serve(jvm.channel().next(), program);
    } else if (jvm.steering() != null) {
      new Forcing(jvm.steering(), program).run();
    } else if (jvm.replay() == null) {
      explore(program, arguments, input);
    } else if (jvm.replay().subject().equals(program.name())) {
      results.replay(program, jvm.replay());
    }
    return 0;
  }

  private void explore(Program program, List<String> arguments, ProgramInput input) {
    int job = claimJob();
    int total = total();
    int share = (total + options.jobs() - 1 - job) / options.jobs();
    showsProgress = job == 0 && Colors.isTerminal(2);
    long seed = job == 0 ? results.seed() : Dice.mix(Dice.mix(results.seed()) + job);
    results.investigate(
        program.name(),
        new Limits(
            share,
            options.schedules() > 0,
            0,
            options.programMillis(),
            seed,
            false,
            Limits.Earlier.NONE,
            Set.of(),
            null),
        limits -> search(program, limits, () -> startWorker(program, arguments, input, true)),
        () -> startWorker(program, arguments, input, false));
    if (showsProgress) {
      StandardError.write("\r" + " ".repeat(60) + "\r");
    }
  }

  private SearchResult search(Program program, Limits limits, Investigation.Workers workers)
      throws IOException {
    if (inThisJvm != null) {
      return new FreshJvms(workers, this).search(limits, inThisJvm);
    }
    SearchResult result = jvm.explorer().search(program, limits, this);
    inThisJvm = result;
    return result.lessons() == null ? result : new FreshJvms(workers, this).search(limits, result);
  }

  /** Starts a JVM that runs the program. The findings of one that searches are reported here. */
  private OtherJvm startWorker(
      Program program, List<String> arguments, ProgramInput input, boolean searches)
      throws IOException {
    return Worker.start(
        results.command(MainCommand.words(program.name(), arguments), Map.of(), input.consumed()),
        run -> results.report(searches ? results.takeNew(run) : List.of(), name -> name));
  }

  private int total() {
    return options.schedules() == 0 ? SCHEDULES : options.schedules();
  }

  @Override
  public void onProgress(SearchResult result) {
    results
        .log()
        .update(
            Exploration.of(
                result.test(), results.seed(), result.settled(), result.raceSchedules()));
    if (result.suspect() != null && options.jobs() > 1) {
      tryCreate("stop");
    }
    if (System.nanoTime() - lastProgress >= PROGRESS_NANOS) {
      lastProgress = System.nanoTime();
      cancelled = options.jobs() > 1 && fileOf("stop").exists();
      if (showsProgress) {
        long done = result.test().schedules() * options.jobs();
        StandardError.write("\rRedflag: schedule " + done + " of " + total() + "\r");
      }
    }
  }

  @Override
  public boolean isCancelled() {
    return cancelled;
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
