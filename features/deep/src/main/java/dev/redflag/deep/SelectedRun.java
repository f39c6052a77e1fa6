package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.file.ShutdownHook;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.suppress.Baseline;
import dev.redflag.report.Version;
import dev.redflag.report.binary.SessionWriter;
import dev.redflag.report.json.JsonInput;
import dev.redflag.report.json.JsonReport;
import dev.redflag.report.session.InterimReports;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.report.text.ResultText;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link SelectedSteps} after one ordinary run. It keeps their results in the directory of
 * that run, where {@link #addTo} finds them, even in a later build.
 */
public final class SelectedRun implements AutoCloseable {
  private static final String RESULTS = "repeated.json";
  private static final int MAX_RUNS_PER_STABLE_RUN = 10;

  /** The limits of the exploration that a baseline adds, unless the user has set them. */
  private static final Map<Option, String> SHORT_SEARCH =
      Map.of(Option.SCHEDULES, "20", Option.FOR, "3s", Option.TOTAL, "1m");

  private record Suite(Path directory, @Nullable Path log) implements TestSuite {
    @Override
    public String commandFor(Selection selection) {
      return ""; // The user's own command runs only these steps.
    }
  }

  private final SelectedSteps selected;
  private final Suite suite;
  private final Path logs;
  private final Consumer<String> console;
  private final UnaryOperator<Run> suppress;
  private final Tool tool = new Tool(Version.text(), "", "");
  private final ShutdownHook atShutdown;
  private final Set<String> printedFailures = new HashSet<>();
  private volatile @Nullable StepRun current;
  private volatile boolean isStopped;

  /**
   * Makes the JVMs with a directory log their tests. Call this after their options were written.
   *
   * @param hasLog whether the output of the repetitions goes to a file in that directory
   * @param suppress applies the suppressions and the baseline
   */
  public SelectedRun(
      SelectedSteps selected,
      Path directory,
      boolean hasLog,
      Consumer<String> console,
      UnaryOperator<Run> suppress)
      throws IOException, OptionException {
    this.selected = selected;
    this.suite = new Suite(directory, hasLog ? directory.resolve("repetitions.log") : null);
    this.console = console;
    this.suppress = suppress;
    this.logs = Files.createTempDirectory("redflag-deep-");
    this.atShutdown = new ShutdownHook("Redflag deletes its records", this::delete);
    Map<Option, String> options = OptionReader.readSession(directory);
    options.put(Option.DEEP, logs.toString());
    OptionReader.writeSession(options, directory);
    store(unfinished(new Run(tool, List.of(), Coverage.NONE)));
  }

  /**
   * Repeats the tests whose ordinary run has ended, and returns the time that the steps have taken.
   *
   * @param usedMillis the part of the option {@code total} that earlier tests of the build have
   *     used
   * @param later the number of ordinary runs that are still to come
   */
  public long execute(long usedMillis, int later)
      throws IOException, OptionException, InterruptedException {
    Options options = Options.of(OptionReader.readSession(suite.directory));
    Run ordinary = SessionFolder.at(suite.directory).outcome().merged(tool);
    long total = options.explore().totalMillis();
    long millis = total == 0 ? Repeater.UNLIMITED : Math.max(0, total - usedMillis) / (1 + later);
    long start = System.currentTimeMillis();
    StepRun first = new StepRun(suite, logs, selected.steps, Map.of(), ordinary);
    if (options.explore().program() && first.origin.countTests() == 0) {
      Files.delete(suite.directory.resolve(RESULTS));
      return 0;
    }
    Run found = run(first, millis, true);
    long used = System.currentTimeMillis() - start;
    if (selected.stableRuns > 0 && first.origin.countTests() > 0) {
      found = repeatUntilStable(ordinary, found, total == 0 ? Repeater.UNLIMITED : total);
    }
    store(isStopped ? unfinished(found) : found);
    String session = options.session();
    if (session != null && !session.contains("%p") && Files.isRegularFile(Path.of(session))) {
      SessionWriter.write(addTo(ordinary, suite.directory), Path.of(session));
    }
    return used;
  }

  private Run run(StepRun next, long millis, boolean isShown)
      throws IOException, OptionException, InterruptedException {
    current = next;
    if (isStopped) {
      next.stop();
    }
    Run found = next.run(millis, isShown ? line -> onProgress(next, line) : line -> {});
    printFailures(found);
    return found;
  }

  /** Stores the results so far, because a long build may be killed. */
  private void onProgress(StepRun running, String line) {
    console.accept(line);
    Run soFar = running.soFar();
    printFailures(soFar);
    try {
      store(unfinished(soFar));
      InterimReports.request(suite.directory);
    } catch (IOException e) {
      // The final results meet the same problem, and report it.
    }
  }

  /** No test has failed with these, because the ordinary run is over. */
  private synchronized void printFailures(Run found) {
    suppress.apply(found).openFailures().stream()
        .filter(failure -> printedFailures.add(failure.id()))
        .forEach(failure -> ResultText.of(failure).lines().forEach(console));
  }

  /** Repeats the tests until several runs in a row add nothing, because a race need not occur. */
  private Run repeatUntilStable(Run ordinary, Run first, long millis)
      throws IOException, OptionException, InterruptedException {
    int wanted = selected.stableRuns;
    Run all = first;
    Set<String> known = new HashSet<>();
    addLines(known, Run.merge(List.of(ordinary, first), tool));
    int runs = 1;
    int stable = 0;
    while (stable < wanted && runs < wanted * MAX_RUNS_PER_STABLE_RUN && !isStopped) {
      runs++;
      boolean explores = runs == 2 && selected.exploresForBaseline;
      List<DeepStep> steps =
          selected.steps.isEmpty()
              ? List.of(explores ? DeepStep.EXPLORATION : DeepStep.RERUNS)
              : selected.steps;
      StepRun next = new StepRun(suite, logs, steps, explores ? SHORT_SEARCH : Map.of(), ordinary);
      long limit = explores ? Options.of(next.origin.options).explore().totalMillis() : millis;
      if (explores) {
        console.accept(
            "Redflag: baseline run 2 explores schedules for at most %d s. Change that with -Dredflag.total=10m, or skip it with -Dredflag.explore=false (Gradle: -P)."
                .formatted(limit / 1_000));
      }
      Run found = run(next, limit, false);
      // The tests count once. If the user has not asked for a step, only its races matter.
      Run kept = found.withCoverage(Coverage.NONE).withNotices(List.of());
      if (selected.steps.isEmpty()) {
        kept =
            new Run(
                tool,
                found.findings().stream()
                    .filter(each -> !explores || each.kind().isRace())
                    .toList(),
                Coverage.NONE);
      }
      all = Run.merge(List.of(all, kept), tool).withNotices(all.notices());
      int added = addLines(known, kept);
      stable = (added == 0 && !explores) ? stable + 1 : 0;
      console.accept(
          "Redflag: baseline run %d added %s; %s"
              .formatted(
                  runs,
                  added > 0
                      ? Plural.of(added, "line")
                      : explores
                          ? "nothing"
                          : "nothing (" + stable + " of " + wanted + " in a row)",
                  next.summary()));
    }
    console.accept(
        "Redflag: the baseline is %s after %s."
            .formatted(stable < wanted ? "still growing" : "stable", Plural.of(runs, "run")));
    return all;
  }

  /** Adds the lines that a baseline needs for a run, and returns how many of them are new. */
  private int addLines(Set<String> known, Run run) {
    int before = known.size();
    Baseline.of(suppress.apply(run).openResults())
        .lines()
        .map(Baseline::withoutComment)
        .forEach(known::add);
    return known.size() - before;
  }

  private static Run unfinished(Run run) {
    return run.withNotice(Notice.Kind.INCOMPLETE, "the repetitions of the tests have not ended.");
  }

  private void store(Run results) throws IOException {
    JsonReport.write(results, suite.directory.resolve(RESULTS));
  }

  /** Returns an ordinary run together with what its steps have found, given its directory. */
  public static Run addTo(Run ordinary, Path directory) throws IOException {
    Path file = directory.resolve(RESULTS);
    if (!Files.exists(file)) {
      return ordinary;
    }
    Run steps = JsonInput.read(file);
    Sharing own = ordinary.coverage().sharing();
    Sharing repeated = steps.coverage().sharing();
    // The step has counted the tests with @Twins again.
    Run first =
        (own != null && repeated != null && repeated.twins() != null)
            ? ordinary.withCoverage(ordinary.coverage().withSharing(own.withTwins(null)))
            : ordinary;
    Run all = Run.merge(List.of(first, steps), ordinary.tool());
    // Merging drops what only one of the two says about idle options and unchecked code.
    return all.withNotices(
        Stream.concat(all.notices().stream(), steps.notices().stream())
            // A schedule explains a failed test better than the agent's overhead does.
            .filter(notice -> notice.kind() != Notice.Kind.HINT || steps.failures().isEmpty())
            .distinct()
            .toList());
  }

  /** Ends the running repetition, and keeps any further one from starting. */
  public void stop() {
    isStopped = true;
    StepRun running = current;
    if (running != null) {
      running.stop();
    }
  }

  /** Deletes the records of the test JVMs, which hold their environment. */
  private void delete() {
    stop();
    Directories.delete(logs.toFile());
  }

  @Override
  public void close() {
    delete();
    atShutdown.close();
  }
}
