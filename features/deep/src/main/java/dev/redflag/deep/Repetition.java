package dev.redflag.deep;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.tests.TestId;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Tool;
import dev.redflag.deep.agent.TestLog;
import dev.redflag.deep.agent.TestPlan;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.text.FirstNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One run of a batch, in a directory of its own. */
final class Repetition implements AutoCloseable {
  /** How long a test that has started may continue after the last start. */
  private static final long MAX_GRACE_MILLIS = 30_000;

  /** No single test may use up the time of exploration, however large that is. */
  private static final String EXPLORATION_PER_TEST = "20s";

  final Batch batch;
  private final SessionFolder session;
  private final Set<String> planned;
  private final long end;
  private volatile boolean hasEndedInTime;

  /**
   * Writes the options and the plan.
   *
   * @param millis the time after which its JVMs are stopped
   */
  Repetition(Batch batch, long millis) throws IOException, OptionException {
    this.batch = batch;
    this.planned = Set.copyOf(batch.waiting);
    long grace = Math.min(MAX_GRACE_MILLIS, millis / 8);
    Map<Option, String> options = optionsOf(batch.step, batch.origin.options);
    if (batch.step == Step.EXPLORATION) {
      long forSchedules = Math.max(millis / 4, millis - grace - batch.ordinaryMillis);
      options.put(Option.TOTAL, Math.max(1, forSchedules / 1_000) + "s");
    }
    BuildLayout layout = BuildLayout.read(batch.origin.suite.directory());
    this.session = SessionFolder.create();
    Path directory = session.path();
    options.put(Option.DEEP, directory.toString());
    OptionReader.writeSession(options, directory);
    // Exploration remembers under this name which tests have waited longest.
    String name = String.join(" ", "deep", layout.outputs().toString(), batch.waiting.first());
    new BuildLayout(layout.outputs(), directory, new BuildLayout.Build(directory, name))
        .writeTo(directory);
    this.end = System.currentTimeMillis() + millis;
    new TestPlan(batch.waiting, batch.origin.classesWithout(planned), end - grace, end)
        .writeTo(directory);
  }

  /** Returns the options of a step, given those of the ordinary run. */
  static Map<Option, String> optionsOf(Step step, Map<Option, String> ordinary) {
    Map<Option, String> options = new EnumMap<>(ordinary);
    options.put(step.option, "true");
    if (step == Step.EXPLORATION) {
      options.putIfAbsent(Option.FOR, EXPLORATION_PER_TEST);
    } else {
      options.put(Option.NOT_EXPLORED, "*"); // The ordinary run has explored the marked tests.
    }
    return options;
  }

  void run() throws IOException, InterruptedException {
    batch.origin.suite.repeat(
        session.path(),
        end - System.currentTimeMillis(),
        planned.stream().map(TestId::classOf).collect(Collectors.toSet()));
    hasEndedInTime = System.currentTimeMillis() < end;
  }

  /** Returns the planned tests that have had their turn so far. */
  Set<String> finishedTests() throws IOException {
    Set<String> finished =
        subjectsOf(
            TestLog.Kind.PASSED, TestLog.Kind.FAILED, TestLog.Kind.ABORTED, TestLog.Kind.STOPPED);
    finished.retainAll(planned);
    return finished;
  }

  private Set<String> subjectsOf(TestLog.Kind... kinds) throws IOException {
    return TestLog.readAll(session.path()).stream()
        .filter(line -> List.of(kinds).contains(line.kind()))
        .map(TestLog.Line::subject)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns what has been found so far. What was not checked goes to the omissions. */
  Run results(Tool tool, Omissions omissions) throws IOException {
    Set<String> refused = new HashSet<>();
    for (TestLog.Line line : TestLog.readAll(session.path())) {
      if (line.kind() == TestLog.Kind.HOST || line.kind() == TestLog.Kind.PROCESS) {
        List<String> concerned = batch.origin.testsOf(line.subject());
        refused.addAll(concerned);
        omissions.addRefused(line, concerned);
      }
    }
    Set<String> stopped = subjectsOf(TestLog.Kind.STOPPED);
    if (!stopped.isEmpty()) {
      omissions.add(
          "the time for " + batch.step.noun() + " ended during " + FirstNames.of(stopped) + ".");
    }
    SessionFolder.Outcome outcome = session.outcome();
    Run run = outcome.merged(tool);
    List<Notice> notices = new ArrayList<>();
    for (Notice notice : run.notices()) {
      switch (notice.kind()) {
        case INCOMPLETE -> notices.add(broken(notice.text()));
        case WARNING -> notices.add(notice);
        default -> {} // The ordinary run has judged the options, and a step may find no work.
      }
    }
    if (outcome.attached() == 0 && hasEndedInTime) {
      notices.add(broken("no test JVM started."));
    }
    return new Run(
        tool,
        run.findings(),
        Coverage.NONE.withSharing(withoutTests(run.coverage().sharing())),
        notices,
        batch.step == Step.EXPLORATION ? withoutFailuresOf(refused, run.exploration()) : null,
        run.rehearsals(),
        null);
  }

  private Notice broken(String cause) {
    return new Notice(Notice.Kind.INCOMPLETE, "the step " + batch.step.noun() + " broke: " + cause);
  }

  /** The ordinary run has counted the tests. */
  private @Nullable Sharing withoutTests(@Nullable Sharing sharing) {
    return sharing == null
        ? null
        : new Sharing(
            0, 0, 0, sharing.classes(), null, batch.step == Step.TWINS ? sharing.twins() : null);
  }

  /** A test whose connection was refused can fail for that reason alone. */
  private static @Nullable Exploration withoutFailuresOf(
      Set<String> tests, @Nullable Exploration all) {
    return all == null
        ? null
        : new Exploration(
            all.schedules(),
            all.distinct(),
            all.uncontrolled(),
            all.seed(),
            all.failures().stream()
                .filter(failure -> !tests.contains(TestPlan.keyOf(String.valueOf(failure.test()))))
                .toList(),
            all.raceSchedules(),
            all.tests());
  }

  @Override
  public void close() throws IOException {
    session.close();
  }
}
