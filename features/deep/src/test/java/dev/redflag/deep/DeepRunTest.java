package dev.redflag.deep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.agent.mode.libraries.Library;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.analysis.scan.BaseCode;
import dev.redflag.analysis.scan.Change;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.deep.agent.MethodMarks;
import dev.redflag.instrument.Selection;
import dev.redflag.repeat.record.RecordedJvm;
import dev.redflag.repeat.record.TestPlan;
import dev.redflag.report.session.SessionFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The plan of a deep run and its accounts, with repetitions that start no JVM. */
class DeepRunTest {
  private static final Tool TOOL = new Tool("0", "", "");
  private static final Run NOTHING = new Run(TOOL, List.of(), Coverage.NONE);

  @TempDir Path directory;

  private final List<String> log = new ArrayList<>();

  /** The step and the classes of each repetition. */
  private final List<String> repetitions = new ArrayList<>();

  private final Map<String, Map<Option, String>> optionsByStep = new HashMap<>();
  private final Map<String, TestPlan> plans = new HashMap<>();

  /** Returns what a repetition logs for a test, or null if its JVM does not start. */
  private Function<String, String> outcome = test -> "PASSED\t" + test + "\t1 0";

  private Function<String, String> inLaterPass = test -> outcome.apply(test);

  private Run reported = NOTHING;
  private Run ofBase = NOTHING;
  private Function<String, String> outcomeOnBase = outcome;

  /** Returns what a repetition reports, given its options. */
  private Function<Map<Option, String>, Run> report = options -> reported;

  private final List<String> console = new ArrayList<>();
  private String answer = "";

  private DeepRun.Changes changes;
  private DeepRun.Scanner scanner =
      code -> {
        throw new IOException("no classes");
      };

  private static final class Ended extends Process {
    @Override
    public OutputStream getOutputStream() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
      return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
      return InputStream.nullInputStream();
    }

    @Override
    public int waitFor() {
      return 0;
    }

    @Override
    public int exitValue() {
      return 0;
    }

    @Override
    public void destroy() {}
  }

  /** Adds a test that has passed after a set-up, with lines of the form {@code KIND value}. */
  private void passed(String test, long setUpSeconds, String... facts) {
    log.add("ORIGIN\t" + test + "\tJUPITER junit-jupiter " + test.split("[#$]", 2)[0]);
    log.add("PASSED\t" + test + "\t100 " + setUpSeconds * 1_000);
    Stream.of(facts)
        .forEach(
            fact -> log.add(fact.replaceFirst(" ", Matcher.quoteReplacement('\t' + test + '\t'))));
  }

  private Process repeat(RecordedJvm jvm, Path session, Path output) throws IOException {
    TestPlan plan = TestPlan.readFrom(session);
    Map<Option, String> options;
    try {
      options = OptionReader.readSession(session);
    } catch (OptionException e) {
      throw new IOException(e);
    }
    String step =
        !plan.launch().guessed().isEmpty()
            ? "sharing"
            : Stream.of(Option.ROWS, Option.TWINS, Option.EXPLORE)
                .filter(options::containsKey)
                .findFirst()
                .orElseThrow()
                .key();
    List<TestPlan> passes =
        Stream.iterate(plan, Objects::nonNull, pass -> pass.launch().next()).toList();
    repetitions.add(
        step
            + ' '
            + passes.stream()
                .map(pass -> String.join(" ", pass.launch().tests().containers()))
                .collect(Collectors.joining(", then ")));
    optionsByStep.put(step, options);
    plans.put(step, plan);
    boolean isOnBase = jvm.classPath().contains(Path.of("/base"));
    List<String> lines = new ArrayList<>();
    for (TestPlan pass : passes) {
      if (!lines.isEmpty()) {
        lines.add("NEXT_PASS\t\t");
      }
      Function<String, String> ofPass = lines.isEmpty() ? outcome : inLaterPass;
      pass.lastStarts().keySet().stream()
          .map(isOnBase ? outcomeOnBase : ofPass)
          .forEach(lines::add);
    }
    if (!lines.contains(null)) {
      // A JVM ends with the test that it has stopped.
      long running = lines.stream().takeWhile(line -> !line.startsWith("STOPPED")).count();
      Files.write(session.resolve("deep-2.txt"), lines.stream().limit(running + 1).toList());
      SessionFile file = SessionFile.enter(session);
      file.beginWriting();
      file.write(isOnBase ? ofBase : report.apply(options));
    }
    return new Ended();
  }

  private Run execute(Map<Option, String> given) throws Exception {
    DeepOptions options = DeepOptions.of(given);
    OptionReader.writeSession(options.ordinary(), directory);
    try (DeepRun deep = new DeepRun(options, changes, console::add, this::repeat)) {
      deep.watch(
          new TestSuite() {
            @Override
            public Path directory() {
              return directory;
            }

            @Override
            public String commandFor(Selection selection) {
              return "";
            }
          });
      Path logs = Path.of(OptionReader.readSession(directory).get(Option.DEEP));
      Files.write(logs.resolve("deep-1.txt"), log);
      Files.writeString(
          logs.resolve("record-1.json"),
          "{'command': {'options': ['-cp', '/project/classes']}, 'environment': {}, 'properties': {}, 'directory': '/project'}");
      deep.execute(scanner);
      Run all = deep.addTo(NOTHING);
      answer = deep.answer(all, FailurePolicy.ALL, run -> run, "").text();
      return all;
    }
  }

  private static DeepRun.Changes withCopy(Change change) {
    return (code, classPath, jdk) ->
        new BaseCode(change, Map.of(Path.of("/project/classes"), Path.of("/base")), null);
  }

  private static String entering(String method) {
    return "ENTERED " + MethodMarks.of(method);
  }

  @Test
  void twinsBeginWithATestThatReachesALikelyCandidateHoweverSlowItIs() throws Exception {
    passed("Fast#a", 0, "ENTERED 1 2 3 4 5 6 7 8 9");
    passed("Slow#a", 60, entering("Cart.add"));
    Candidate.Use use =
        new Candidate.Use(
            true, List.of(), List.of("Cart.add(Cart.java:1)"), false, null, null, null);
    Candidate candidate =
        new Candidate(
            "Cart.total",
            null,
            List.of(),
            null,
            RaceClass.LOST_UPDATE,
            80,
            "why",
            "lock it",
            use,
            use,
            null,
            null,
            Set.of(Candidate.Trait.LIKELY));
    scanner = code -> NOTHING.withScan(new Scan(1, List.of(candidate), List.of(), List.of()));

    execute(Map.of());

    assertThat(repetitions).containsExactly("twins Slow Fast");
    assertThat(answer).contains("Fix: lock it.");
    assertThat(console).anyMatch(line -> line.endsWith("step 3 of 5, rehearsals: no tests."));
  }

  @Test
  void aChangeRepeatsOnlyItsTestsAndNamesTheWritersThatWereNotChecked() throws Exception {
    List<String> writers = List.of("Cart.add", "Cart.clear", "Cart.mail", "Cart.pay");
    Change change =
        new Change(
            Map.of(), Set.of("Cart.total"), Set.copyOf(writers), Map.of(), List.of(), Set.of());
    changes = withCopy(change);
    scanner =
        code ->
            NOTHING.withScan(
                new Scan(
                    1,
                    List.of(),
                    List.of(),
                    List.of(),
                    new Scan.Since("main", change, writers, List.of())));
    passed("A#adds", 0, entering("Cart.add"));
    passed("A#pays", 0, entering("Cart.pay"));
    passed("A#other", 0, "ENTERED 1");
    passed("B#mails", 0, entering("Cart.mail"), "HOST mail.example");
    passed("C#other", 0, "PROCESS sh");
    outcome = test -> (test.equals("A#pays") ? "FAILED\t" : "PASSED\t") + test + "\t1 0";

    Run run = execute(Map.of(Option.SINCE, "main"));

    assertThat(plans.get("twins").lastStarts()).containsOnlyKeys("A#adds", "A#pays");
    assertThat(console).anyMatch(line -> line.endsWith("the scan; 2:02 left."));
    assertThat(answer)
        .contains(
            "no test reaches it: Cart.clear.",
            "may be repeated: Cart.mail.",
            "finished a test that reaches it: Cart.pay.");
    assertThat(run.notices()).noneMatch(notice -> notice.text().matches(".*(C#other|Cart.add).*"));

    reported =
        NOTHING.withFindings(
            List.of(
                AnswerTest.finding(
                    Finding.Kind.FIELD, "Cart.total", null, "Cart.pay", "Cart.pay")));
    execute(Map.of(Option.SINCE, "main"));

    assertThat(answer).contains("1. Suspected: Cart.total").doesNotContain("reaches it: Cart.pay.");

    assertThat(answer).doesNotContain("could not run on the base");

    outcomeOnBase = test -> "FAILED\t" + test + "\t1 0";
    execute(Map.of(Option.SINCE, "main"));

    assertThat(answer).contains("Its test could not run on the base, so it counts as new.");

    ofBase = reported;
    execute(Map.of(Option.SINCE, "main"));

    assertThat(answer)
        .contains("no new entry", "1 older result in the base too")
        .doesNotContain("1. ");
  }

  @Test
  void aTestThatWasRunningWhenItsJvmEndedHasNotSkippedItself() throws Exception {
    passed("A#a", 0);
    log.add("ORIGIN\tA#b\tJUPITER junit-jupiter A");
    execute(Map.of());
    assertThat(answer).contains("they were running when their JVM ended: A#b.");
  }

  @Test
  void onlyTestsThatRunMainCodeInASecondThreadAreExplored() throws Exception {
    passed("A#a", 0, "ENTERED 1 2");
    passed("B#b", 0, "ENTERED 3", "CONCURRENT 3");
    passed("B#c", 0);
    execute(Map.of());
    assertThat(repetitions).containsExactly("twins A B", "explore B");
    assertThat(plans.get("explore").lastStarts()).containsOnlyKeys("B#b");
  }

  @Test
  void rehearsalsTakeTheMostNewWritingMethodsPerSecondFirst() throws Exception {
    passed("Events#a", 20, "ENTERED 0");
    passed("Few#a", 20, "WRITER create");
    passed("Many#a", 20, "WRITER create", "WRITER update", "WRITER delete");
    passed("Other#a", 20, "WRITER assign", "WRITER create");
    passed("Slow#a", 200, "WRITER purge", "WRITER copy");
    execute(Map.of(Option.TOTAL, "1h", Option.TWINS, "false"));
    assertThat(repetitions).containsExactly("rows Many Other Slow Events Few");
    assertThat(optionsByStep.get("rows")).containsEntry(Option.ONLY_PROJECT, "true");
  }

  @Test
  void aMethodWithNothingToCompareDoesNotCountAsMissed() throws Exception {
    passed("Shop#a", 0, "WRITER Shop.log", "WRITER Shop.order");
    Remark blind = new Remark("Shop.log", "it only writes", Remark.Cause.NO_OVERLAP);
    reported =
        NOTHING.withRehearsals(
            new Rehearsals(List.of("Shop.order"), List.of(), List.of(blind), List.of()));
    execute(Map.of(Option.TWINS, "false"));
    assertThat(answer)
        .contains(
            "Rehearsed 1 of 1 writing method. Another 1 writing method had nothing to compare");
  }

  @Test
  void testsThatRepeatWritingMethodsDoNotDelayThoseWithNewOnes() throws Exception {
    passed("Big#again", 20, "WRITER create");
    passed("Big#both", 0, "WRITER create", "WRITER update");
    passed("Big#reads", 0, "ENTERED 0");
    passed("Small#a", 20, "WRITER delete");
    execute(Map.of(Option.TWINS, "false"));
    assertThat(repetitions).containsExactly("rows Big Small");
    Map<String, Long> lastStarts = plans.get("rows").lastStarts();
    assertThat(lastStarts.get("Big#both")).isEqualTo(lastStarts.get("Small#a"));
    assertThat(lastStarts.get("Big#again"))
        .isEqualTo(lastStarts.get("Big#reads"))
        .isLessThan(lastStarts.get("Small#a") - 40_000);
  }

  @Test
  void aClassThatReusedTheApplicationNeedsTheTimeOfItsStart() throws Exception {
    passed("Unit#a", 0, "ENTERED 1");
    passed("Starts#a", 600, "ENTERED 2");
    passed("Reuses#a", 0, "ENTERED 3");
    execute(Map.of(Option.TOTAL, "5m"));
    assertThat(repetitions).containsExactly("twins Unit");
  }

  @Test
  void timeThatALaterStepCannotUseReturnsToAnEarlierOne() throws Exception {
    passed("Same#a", 0);
    passed("Threads#a", 200, "ENTERED 1", "CONCURRENT 1");
    execute(Map.of(Option.TOTAL, "6m"));
    assertThat(repetitions).containsExactly("twins Threads", "twins Same");
  }

  @Test
  void aStepLeavesTimeForTheLaterOnesThatCoverNewCode() throws Exception {
    passed("New#a", 0, "WRITER create");
    passed("Old#a", 1, "WRITER create");
    for (int i = 1; i <= 20; i++) {
      passed("Unit" + i + "#a", 20, "ENTERED " + i);
    }
    execute(Map.of());
    Map<String, Long> rehearsals = plans.get("rows").lastStarts();
    assertThat(rehearsals.get("Old#a")).isLessThan(rehearsals.get("New#a"));
    assertThat(rehearsals.get("New#a")).isLessThan(plans.get("twins").lastStarts().get("Unit1#a"));
  }

  @Test
  void rehearsalsStartOnceEvenIfALaterStepCouldUseAllTheTime() throws Exception {
    passed("A#first", 60, "WRITER create");
    passed("A#second", 0, "WRITER create");
    for (int i = 1; i <= 20; i++) {
      passed("Threads#t" + i, 0, "CONCURRENT " + i);
    }
    execute(Map.of(Option.TWINS, "false"));
    assertThat(repetitions).containsOnlyOnce("rows A");
    assertThat(plans.get("rows").lastStarts()).containsOnlyKeys("A#first", "A#second");
  }

  @Test
  void aShareThatCannotCoverTheStartGoesToAnEarlierStep() throws Exception {
    passed("A#a", 1_200, "ENTERED 0 1", "WRITER join", "CONCURRENT 1");
    execute(Map.of(Option.TOTAL, "33m"));
    TestPlan plan = plans.get("rows");
    assertThat(plan.lastStarts().get("A#a")).isEqualTo(plan.launch().deadline());
  }

  /** Adds an application whose start only the rehearsals have time for. */
  private void passedWithALateStart() {
    passed("Writes#a", 0, "ENTERED 1", "WRITER create");
    passed("Starts#a", 1_800, "ENTERED 2");
    passed("Reuses#a", 0, "ENTERED 0 3");
    passed("Restarts#a", 1_000, "ENTERED 4");
  }

  @Test
  void twinsThatCannotPayForAStartFollowTheRehearsalsAndSayWhatTheyMiss() throws Exception {
    passedWithALateStart();
    execute(Map.of());
    assertThat(repetitions).containsExactly("rows Writes, then Reuses", "twins Writes");
    assertThat(plans.get("rows").launch().next().lastStarts()).containsOnlyKeys("Reuses#a");
    assertThat(optionsByStep.get("rows"))
        .containsKeys(Option.TWINS, Option.ONLY_PROJECT)
        .doesNotContainKeys(Option.DEADLOCKS, Option.ATOMICITY);
    assertThat(answer)
        .contains("Twins finished 2 of 4 tests.")
        .containsPattern("Twins did not check dependencies.* in 1 test, .*: Reuses#a\\.");
  }

  @Test
  void twinsWithEnoughTimeGetTheirOwnJvm() throws Exception {
    passedWithALateStart();
    execute(Map.of(Option.TOTAL, "10h"));
    assertThat(repetitions).hasSize(2);
    assertThat(plans.get("rows").launch().next()).isNull();
    assertThat(optionsByStep.get("rows")).doesNotContainKey(Option.TWINS);
  }

  @Test
  void spareTimeRepeatsTheFollowersInBothStepsAfterAllNewCode() throws Exception {
    passedWithALateStart();
    execute(Map.of(Option.TOTAL, "50m"));
    assertThat(repetitions)
        .containsExactly(
            "rows Writes, then Reuses", "twins Writes Restarts Starts Reuses", "rows Reuses");
    assertThat(answer).contains("Twins finished 4 of 4 tests.").doesNotContain("did not check");
  }

  @Test
  void followersThatFailDoNotBreakTheirStep() throws Exception {
    passed("Writes#a", 0, "WRITER create", "ENTERED 1");
    passed("Starts#a", 1_800);
    passed("Reuses#a", 0, "ENTERED 3");
    // The first test has no turn as twins, so only the follower can judge that step.
    outcome =
        test ->
            test.equals("Writes#a")
                ? "PASSED\tWrites#a\t1 0\nHOST\tWrites#a\tx"
                : "FAILED\t" + test + "\t";
    Run run = execute(Map.of());
    assertThat(repetitions).containsExactly("rows Writes, then Reuses");
    assertThat(Verdict.of(run, FailurePolicy.ALL)).isEqualTo(Verdict.CLEAN);
    assertThat(answer).contains("Twins left out 1 test, because it failed");
  }

  @Test
  void theWritingMethodsOfATestThatIsLeftOutStayInTheCount() throws Exception {
    passed("A#a", 0, "WRITER Users.reset", "WRITER Users.confirm");
    passed("B#b", 0, "ENTERED 0");
    outcome = test -> test.equals("A#a") ? "FAILED\tA#a\t" : "PASSED\t" + test + "\t1 0";
    execute(Map.of(Option.TWINS, "false"));
    assertThat(answer)
        .contains(
            "Rehearsed 0 of 2 writing methods. Rehearsals did not reach 2 of them, because tests were left out.")
        .doesNotContain("need about");
  }

  @Test
  void aRunThatCannotStartARepetitionDoesNotPassAndSaysWhatItNeeds() throws Exception {
    passed("A#a", 600, "WRITER join", "WRITER leave");
    Run run = execute(Map.of(Option.TOTAL, "5m"));
    assertThat(repetitions).isEmpty();
    assertThat(Verdict.of(run, FailurePolicy.ALL)).isEqualTo(Verdict.INCOMPLETE);
    assertThat(answer)
        .containsPattern("Rehearsed 0 of 2 writing methods. All of them need about total=\\d\\dm")
        .contains("Try total=");
  }

  @Test
  void anExtraPassSharesTheClassesThatAChangeEdits() throws Exception {
    changes =
        withCopy(
            new Change(
                Map.of("Cart.add", Set.of(), "Tax.rate", Set.of()),
                Set.of(),
                Set.of(),
                Map.of("Cart", true, "Tax", false),
                List.of(),
                Set.of("Shop")));
    passed("A#a", 0, "ENTERED " + MethodMarks.of("Tax.rate"));
    passed("B#b", 0, "ENTERED " + MethodMarks.of("Cart.add"));

    execute(Map.of(Option.SINCE, "main"));

    assertThat(repetitions).containsExactly("twins B A", "sharing B");
    assertThat(plans.get("sharing").launch().guessed()).containsOnly("Cart", "Shop");
  }

  /** Adds a change of an application, whose tests have something for every step. */
  private void changeAnApplication() {
    changes =
        withCopy(
            new Change(
                Map.of("Cart.add", Set.of()),
                Set.of(),
                Set.of(),
                Map.of("Cart", true),
                List.of(),
                Set.of()));
    passed("A#writes", 20, entering("Cart.add"), "WRITER Cart.add");
    passed("A#reads", 0, entering("Cart.add"));
    passed("B#overlaps", 0, entering("Cart.add"), "CONCURRENT 1");
  }

  @Test
  void aChangeStartsItsApplicationOnceAndChecksEverythingThere() throws Exception {
    changeAnApplication();

    execute(Map.of(Option.SINCE, "main"));

    assertThat(repetitions).containsExactly("rows A, then B A, then B A");
    assertThat(plans.get("rows").lastStarts()).containsOnlyKeys("A#writes");
    assertThat(optionsByStep.get("rows"))
        .containsKeys(Option.TWINS, Option.DEADLOCKS, Option.ATOMICITY)
        .doesNotContainKey(Option.ONLY_PROJECT);
    assertThat(answer)
        .contains("Twins finished 3 of 3 tests.", "would start the application again: B#overlaps.")
        .doesNotContain("did not check");
  }

  @Test
  void aChangeWithItsOwnTotalGivesEachStepItsJvm() throws Exception {
    changeAnApplication();

    execute(Map.of(Option.SINCE, "main", Option.TOTAL, "1h"));

    assertThat(repetitions).containsExactly("rows A", "twins B A", "sharing B A", "explore B");
  }

  @Test
  void aClassWhoseSetUpFailsInALaterPassGetsItsOwnJvm() throws Exception {
    changeAnApplication();
    inLaterPass =
        test -> test.startsWith("A#") ? "UNFINISHED\tA\tthe table exists" : outcome.apply(test);

    execute(Map.of(Option.SINCE, "main"));

    assertThat(repetitions).containsExactly("rows A, then B A, then B A", "twins A", "sharing A");
    assertThat(answer).contains("Twins finished 3 of 3 tests.");
  }

  @Test
  void anExtraPassSharesTheClassesThatHoldAConcurrentCollection() throws Exception {
    log.add("HOLDER\tcom.acme.Notes\t7 8");
    passed("A#a", 0, "ENTERED 1");
    passed("B#b", 0, "ENTERED 7");
    execute(Map.of());
    assertThat(repetitions).containsExactly("twins B A", "sharing B");
    assertThat(plans.get("sharing").launch().guessed()).containsOnly("com.acme.Notes");
    assertThat(optionsByStep.get("twins")).containsKeys(Option.DEADLOCKS, Option.ATOMICITY);
  }

  @Test
  void anEffectOfASetUpKeepsItsClassAndItsNestedClassesFromRepetition() throws Exception {
    Stream.of("A#a", "A$In#b", "AB#c").forEach(test -> passed(test, 0));
    log.add("HOST\tA\tmail.example");
    Run run = execute(Map.of());
    assertThat(repetitions).containsExactly("twins AB");
    assertThat(run.notices())
        .extracting(Notice::text)
        .contains(
            "2 tests use mail.example, which is outside loopback. If its contents may change, add --allowed-hosts=mail.example. Not repeated: A#a, A$In#b.");
  }

  @Test
  void oneFailedVariantKeepsATestFromRepetition() throws Exception {
    passed("A#a", 0, "FAILED ");
    Run run = execute(Map.of());
    assertThat(repetitions).isEmpty();
    assertThat(run.notices()).noneMatch(notice -> notice.kind() == Notice.Kind.INCOMPLETE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"FAILED\tA#a\t", "ABORTED\tA#a\t", "FAILED\tA\t", "ABORTED\tA\t"})
  void aRunInWhichNoTestPassedDoesNotPass(String end) throws Exception {
    if (end.contains("#")) {
      log.add("ORIGIN\tA#a\tJUPITER junit-jupiter A");
    }
    log.add(end);
    Run run = execute(Map.of());
    assertThat(Verdict.of(run, FailurePolicy.ALL)).isEqualTo(Verdict.INCOMPLETE);
    assertThat(answer).contains("every test failed or skipped itself in the ordinary run");
  }

  @Test
  void theAnswerShortensAListOfLongNamesAndTheReportDoesNot() throws Exception {
    String name = "com.acme.A#" + "givenAUser".repeat(10);
    passed("B#b", 0);
    Stream.of(1, 2, 3, 4, 5).forEach(i -> passed(name + i, 0, "PROCESS sh"));
    Run run = execute(Map.of());
    assertThat(answer).containsPattern("Not repeated: A#\\w+1, A#\\w+2 and 3 more\\.");
    assertThat(run.notices()).anyMatch(notice -> notice.text().contains(name + 5));
  }

  @Test
  void aStepThatIsOffIsNamed() throws Exception {
    passed("A#a", 0);
    Run run = execute(Map.of(Option.TWINS, "false"));
    assertThat(repetitions).isEmpty();
    assertThat(run.notices())
        .extracting(Notice::text)
        .contains("no twins, because the option twins is off.");
  }

  @Test
  void aStepWhoseJvmDoesNotStartKeepsTheRunFromPassing() throws Exception {
    passed("A#a", 0);
    outcome = test -> null;
    Run run = execute(Map.of());
    assertThat(run.notices())
        .extracting(Notice::text)
        .anyMatch(text -> text.startsWith("the step twins broke: no test JVM started."));
    assertThat(Verdict.of(run, FailurePolicy.ALL)).isNotEqualTo(Verdict.CLEAN);
  }

  @Test
  void unfinishedTwinsShareOneLineWhichTheSecondPassDoesNotRepeat() throws Exception {
    log.add("HOLDER\tcom.acme.Notes\t7");
    Stream.of("A#a", "A#b", "A#fine").forEach(test -> passed(test, 0, "ENTERED 7"));
    passed("B#b", 0, "PROCESS sh");
    passed("C#c", 0, "HOST mail.example");
    Map<String, String> exceptions = Map.of("A#a", "a key", "A#b", "a port");
    outcome =
        test ->
            exceptions.containsKey(test)
                ? "UNFINISHED\t%1$s\t%2$s\nABORTED\t%1$s\t".formatted(test, exceptions.get(test))
                : "PASSED\t" + test + "\t";
    execute(Map.of());
    assertThat(answer)
        .contains(
            "did not finish as twins: A#a, A#b. The first ended with \"a key\".", "B#b", "C#c")
        .doesNotContain("shared classes left out");
  }

  @Test
  void aFailureOnASharedMockIsNoSignOfABug() throws Exception {
    Stream.of("A#fine", "A#verifies").forEach(test -> passed(test, 0));
    outcome =
        Map.of(
                "A#fine", "PASSED\tA#fine\t",
                "A#verifies",
                    "UNFINISHED\tA#verifies\torg.mockito.exceptions.verification.TooManyActualInvocations\nABORTED\tA#verifies\t")
            ::get;
    execute(Map.of());
    assertThat(answer)
        .contains("it failed on a mock that both twins had used: A#verifies.")
        .doesNotContain("Look for a concurrency bug");
  }

  @Test
  void theCountsOfTwinsAreOfMethodsAndAddUp() throws Exception {
    Stream.of("A#fine", "A#mocks", "A#slow").forEach(test -> passed(test, 0));
    outcome =
        Map.of(
                "A#fine",
                "FINISHED_AS_TWINS\tA#fine\t\nPASSED\tA#fine\t",
                "A#mocks",
                "NOT_TWINNED\tA#mocks\tmocks\nPASSED\tA#mocks\t",
                "A#slow",
                "UNFINISHED\tA#slow\tit ran too long\nABORTED\tA#slow\t\nABORTED\tA#slow\t")
            ::get;
    execute(Map.of());
    assertThat(answer)
        .contains(
            "Twins finished 1 of 3 tests.",
            "Twins left out 1 test, because it could not run as twins (mocks): A#mocks.",
            "Twins left out 1 test, because it did not finish as twins: A#slow. It ended with \"it ran too long\".");
  }

  /** JUnit 4 logs an excused failure as a pass, and TestNG as a failure. */
  @ParameterizedTest
  @ValueSource(strings = {"ABORTED", "PASSED", "FAILED"})
  void aMethodFinishesAsTwinsOnlyIfOneOfItsInvocationsDoes(String endOfExcused) throws Exception {
    Stream.of("A#mixed", "A#never").forEach(test -> passed(test, 0));
    outcome =
        test ->
            Stream.of(
                    "NOT_TWINNED",
                    "PASSED",
                    "UNFINISHED",
                    endOfExcused,
                    test.equals("A#mixed") ? "FINISHED_AS_TWINS" : "NOT_TWINNED",
                    "PASSED")
                .map(kind -> kind + '\t' + test + '\t')
                .collect(Collectors.joining("\n"));
    execute(Map.of());
    assertThat(answer).contains("Twins finished 1 of 2 tests.", "could not run as twins: A#never.");
  }

  @Test
  void aStepWhoseTestsAllFailWhenRepeatedSaysThatTheyMayBeFlaky() throws Exception {
    passed("A#a", 0, "ENTERED 1", "CONCURRENT 1");
    outcome = test -> "FAILED\tA#a\t";

    Run run = execute(Map.of(Option.TWINS, "false"));

    assertThat(run.notices())
        .anySatisfy(
            notice -> assertThat(notice.text()).contains("none passed again", "may be flaky"));
  }

  @Test
  void aFlakyTestThatFailsItsOwnRepetitionHasStillBeenExplored() throws Exception {
    passed("A#a", 0, "ENTERED 1", "CONCURRENT 1");
    outcome = test -> "FAILED\tA#a\t";
    ExploredTest search =
        new ExploredTest("A#a", 3, 3, 0, 0, ExploredTest.Stopped.FAILURE, null, null, null);
    reported = NOTHING.withExploration(Exploration.of(search, 1, List.of(), Map.of()));
    execute(Map.of(Option.TWINS, "false"));
    assertThat(answer).contains("Exploration finished 1 of 1 test.").doesNotContain("A#a");
  }

  @Test
  void aTestThatFailsAfterARehearsalIsNamedWithItsException() throws Exception {
    Stream.of("A#a", "A#b").forEach(test -> passed(test, 0, "WRITER " + test));
    outcome =
        test ->
            (test.equals("A#a") ? "FAILED_AFTER_REHEARSAL\tA#a\ta key\n" : "")
                + ("PASSED\t" + test + "\t1 0");
    execute(Map.of(Option.TWINS, "false"));
    assertThat(answer).contains("it failed after a rehearsal: A#a. It ended with \"a key\".");
  }

  @Test
  void aTestThatTheGuardHasStoppedIsLeftOutOfTheLaterSteps() throws Exception {
    passed("A#a", 0, "WRITER create");
    passed("B#b", 0, "WRITER update");
    outcome = test -> test.equals("A#a") ? "HOST\tA#a\tmail.example" : "PASSED\tB#b\t1 0";
    Run run = execute(Map.of());
    assertThat(repetitions).containsExactly("rows A B", "twins B");
    assertThat(Verdict.of(run, FailurePolicy.ALL)).isEqualTo(Verdict.CLEAN);
  }

  @Test
  void aStoppedTestIsNamedWithItsLineAndTheOthersGoOnInANewJvm() throws Exception {
    Stream.of("A#a", "B#hangs", "C#c").forEach(test -> passed(test, 0));
    outcome =
        test ->
            test.equals("B#hangs")
                ? "STOPPED\tB#hangs\tB.hangs(B.java:7)"
                : "PASSED\t" + test + "\t1 0";

    Run run = execute(Map.of());

    assertThat(repetitions).containsExactly("twins A B C", "twins C");
    assertThat(answer)
        .contains(
            "Twins finished 2 of 3 tests.", "Redflag stopped it at B.hangs(B.java:7): B#hangs.");
    assertThat(console).anyMatch(line -> line.contains("stopped B#hangs at B.hangs(B.java:7)"));
    assertThat(Verdict.of(run, FailurePolicy.ALL)).isEqualTo(Verdict.CLEAN);
  }

  @Test
  void aStepThatAStoppedTestLeavesEmptyFailsAlthoughAnotherHasChecked() throws Exception {
    passed("A#a", 0, "WRITER create");
    passed("B#b", 0);
    outcome = test -> test.equals("A#a") ? "STOPPED\tA#a\tA.a(A.java:7)" : "PASSED\tB#b\t1 0";

    Run run = execute(Map.of());

    assertThat(answer)
        .contains("Twins finished 1 of 2", "The step rehearsals broke: no test finished.");
    assertThat(Verdict.of(run, FailurePolicy.ALL)).isEqualTo(Verdict.INCOMPLETE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStepWithoutATestFailsOnlyIfAFaultHasCausedThat(boolean isFault) throws Exception {
    passed("A#a", 0);
    String reason = isFault ? Library.MOCKITO.unsupported() : "it is excluded";
    outcome = test -> "NOT_TWINNED\tA#a\t" + reason + "\nPASSED\tA#a\t1 0";
    reported = isFault ? NOTHING.withNotice(Notice.Kind.UNSUPPORTED, reason + ".") : NOTHING;

    Run run = execute(Map.of());

    assertThat(answer).contains(reason);
    assertThat(Verdict.of(run, FailurePolicy.ALL))
        .isEqualTo(isFault ? Verdict.INCOMPLETE : Verdict.CLEAN);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void moreTimeIsAdvisedOnlyIfNoTestHasHung(boolean hangs) throws Exception {
    passed("A#a", 0, "ENTERED 1");
    passed("B#b", 3_600, "ENTERED 2");
    log.add("SETTINGS\tB\t{'db': 'b'}");
    log.add("CONFIGURED\tB#b\tB");
    outcome = test -> hangs ? "STOPPED\tA#a\tA.a(A.java:7)" : "PASSED\tA#a\t1 0";

    execute(Map.of());

    assertThat(answer)
        .contains("did not reach 1 of 2 tests", hangs ? "so fix the hang" : "Try a larger total")
        .doesNotContain(hangs ? "larger total" : "fix the hang");
  }

  @Test
  void aTearDownThatHangsDoesNotBreakItsStep() throws Exception {
    passed("A#a", 0);
    outcome = test -> "PASSED\tA#a\t1 0\nSTOPPED\tA\tA.close(A.java:9)";

    assertThat(Verdict.of(execute(Map.of()), FailurePolicy.ALL)).isEqualTo(Verdict.CLEAN);
    assertThat(answer).contains("A.close(A.java:9)");
  }

  @Test
  void noJvmStartsForAnEngineThatNoStepAppliesTo() throws Exception {
    passed("A#a", 0, "OTHER_ENGINE ", "ENTERED 1", "CONCURRENT 1");

    Run run = execute(Map.of());

    assertThat(repetitions).isEmpty();
    assertThat(answer).contains("Only the ordinary run and the scan checked anything");
    assertThat(Verdict.of(run, FailurePolicy.ALL)).isEqualTo(Verdict.CLEAN);
  }

  @Test
  void testsWithOtherSettingsGetTheirOwnJvmAndOnlyTheirOwnSetUps() throws Exception {
    for (String name : List.of("A", "B")) {
      log.add("SETTINGS\t%s\t{'test db': '%s'}".formatted(name, name));
      log.add("SELECTED\t%s\t%s#a()".formatted(name, name));
      log.add("CONFIGURED\t%s#a\t%s".formatted(name, name));
      passed(name + "#a", 0);
    }

    execute(Map.of());

    assertThat(repetitions).containsExactly("twins A", "twins B");
    assertThat(plans.get("twins").launch().tests().parameters())
        .isEqualTo(Map.of("test db", "B", "junit.jupiter.execution.parallel.enabled", "false"));
    assertThat(plans.get("twins").launch().tests().ids()).containsExactly("B#a()");
  }

  private static Run searched(String test, ExploredTest.Stopped how) {
    List<ExploredTest> tests = List.of(new ExploredTest(test, 50, 50, 0, 1, how, null, null, null));
    return new Run(
        TOOL,
        List.of(),
        Coverage.NONE,
        List.of(),
        new Exploration(50, 50, 0, 0, List.of(), Map.of(), tests),
        null,
        null);
  }

  @Test
  void aSearchThatTheClockHasCutShortGetsTheRemainingTimeAndOtherSchedules() throws Exception {
    passed("A#a", 0, "CONCURRENT 1");
    report =
        options ->
            searched(
                "A#a",
                options.get(Option.FOR).equals("20s")
                    ? ExploredTest.Stopped.TIME
                    : ExploredTest.Stopped.NOTHING_NEW);

    execute(Map.of(Option.TWINS, "false", Option.TOTAL, "10h", Option.SEED, "1"));

    assertThat(repetitions).containsExactly("explore A", "explore A");
    assertThat(optionsByStep.get("explore").get(Option.FOR)).matches("\\d{5}s");
    assertThat(optionsByStep.get("explore").get(Option.SEED)).isNotEqualTo("1");
  }

  @Test
  void aTestWithoutASecondThreadInItsWorkerIsNotAdvisedMoreTime() throws Exception {
    passed("A#a", 0, "CONCURRENT 1");
    List<ExploredTest> tests = List.of(ExploredTest.notExplored("A#a", Reason.NO_SECOND_THREAD));
    Exploration none = new Exploration(0, 0, 0, 0, List.of(), Map.of(), tests);
    reported = new Run(TOOL, List.of(), Coverage.NONE, List.of(), none, null, null);

    execute(Map.of(Option.TWINS, "false"));

    assertThat(answer).contains("it uses no second thread").doesNotContain("larger total");
  }

  @Test
  void aTestOfWhichNoScheduleEndedIsAdvisedMoreTime() throws Exception {
    passed("A#a", 0, "CONCURRENT 1");
    List<ExploredTest> tests = List.of(ExploredTest.notExplored("A#a", Reason.NONE_ENDED_IN_TIME));
    Exploration none = new Exploration(0, 0, 0, 0, List.of(), Map.of(), tests);
    reported = new Run(TOOL, List.of(), Coverage.NONE, List.of(), none, null, null);

    execute(Map.of(Option.TWINS, "false"));

    assertThat(answer)
        .contains(Reason.NONE_ENDED_IN_TIME.text(), "larger total")
        .doesNotContain("More time would not");
  }

  @Test
  void theTestsOfAnotherEngineAreCountedAsLeftOut() throws Exception {
    passed("Spec#a", 0, "OTHER_ENGINE ", "ENTERED 1");
    passed("B#b", 0, "ENTERED 2");

    execute(Map.of());

    assertThat(answer)
        .contains("Twins finished 1 of 1 test.", "do not support the engine of 1 test: Spec#a.");
  }

  @Test
  void aRefusedHostIsNamed() throws Exception {
    passed("A#a", 0, "ENTERED 1");
    passed("B#b", 0, "ENTERED 2");
    outcome = test -> test.equals("A#a") ? "HOST\tA#a\tzones.example" : "PASSED\tB#b\t1 0";

    execute(Map.of());

    assertThat(answer).contains("add --allowed-hosts=zones.example. Not repeated: A#a.");
  }

  @Test
  void theUsersOwnLimitOfASearchStays() throws Exception {
    passed("A#a", 0, "CONCURRENT 1");
    reported = searched("A#a", ExploredTest.Stopped.TIME);

    execute(Map.of(Option.TWINS, "false", Option.FOR, "5s"));

    assertThat(repetitions).containsExactly("explore A");
  }

  @Test
  void theConsoleHasTheThreeReasonsThatCostMostAndTheReportHasAll() throws Exception {
    passed("Fine#a", 0);
    passed("File#a", 0, "FILE /notes.txt");
    Stream.of(1, 2).forEach(i -> passed("Host#a" + i, 0, "HOST mail.example"));
    Stream.of(1, 2, 3).forEach(i -> passed("Fails#a" + i, 0, "FAILED "));
    Stream.of(1, 2, 3, 4).forEach(i -> passed("Process#a" + i, 0, "PROCESS sh"));

    Run run = execute(Map.of());

    assertThat(answer.split("Not checked:\n", -1)[1].lines().takeWhile(line -> !line.isEmpty()))
        .satisfiesExactly(
            line -> assertThat(line).contains("another process (sh)", "@Twins"),
            line -> assertThat(line).contains("failed in the ordinary run", "Make them pass"),
            line ->
                assertThat(line)
                    .contains(
                        "outside loopback", "allowed-hosts", "The report has 4 more reasons."));
    assertThat(run.notices()).anyMatch(notice -> notice.text().contains("File#a"));
  }

  @Test
  void progressNeverReturnsToAnEarlierNumber() throws Exception {
    passed("Same#a", 0);
    passed("Threads#a", 200, "ENTERED 1", "CONCURRENT 1");
    passed("Writes#a", 0, "WRITER create");
    passed("Reads#a", 0, "ENTERED 0");

    execute(Map.of(Option.TOTAL, "6m"));

    assertThat(
            console.stream()
                .filter(line -> line.contains(": step "))
                .map(line -> line.split(" ", -1)[2]))
        .isSorted();
    assertThat(console).anyMatch(line -> line.startsWith("Redflag: more "));
  }

  @Test
  void optionsThatSaveTimeAreIgnored() throws Exception {
    assertThat(DeepOptions.of(Map.of(Option.MODE, "fast", Option.ONLY_PROJECT, "true")).ordinary())
        .doesNotContainKeys(Option.MODE, Option.ONLY_PROJECT);
  }

  @Test
  void aReplayIsRefused() {
    assertThatThrownBy(() -> DeepOptions.of(Map.of(Option.REPLAY, "a.schedule")))
        .hasMessageContaining("needs an ordinary run");
  }
}
