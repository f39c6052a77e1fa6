package dev.redflag.deep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.mode.libraries.Library;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.AccessContext;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.finding.RowPattern;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.scan.Change;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.report.text.RunText;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AnswerTest {
  private static String answerAfter(ExploredTest... tests) {
    Exploration exploration = new Exploration(0, 0, 0, 0, List.of(), Map.of(), List.of(tests));
    Run run =
        new Run(
            new Tool("0", "", ""), List.of(), Coverage.NONE, List.of(), exploration, null, null);
    return new Answer(run, FailurePolicy.ALL, result -> "").text(List.of());
  }

  private static ExploredTest explored(String test, int schedules, Stopped how) {
    return new ExploredTest(test, schedules, schedules, 0, 0, how, null, null, null);
  }

  @Test
  void concurrentTestsWithFewSchedulesOrNoneAreCounted() {
    assertThat(
            answerAfter(
                ExploredTest.notExplored("A#slow", Reason.NONE_ENDED_IN_TIME),
                ExploredTest.notExplored("A#late", Reason.OUT_OF_TIME),
                ExploredTest.notExplored("A#alone", Reason.NO_SECOND_THREAD),
                ExploredTest.notExplored("A#excluded", Reason.EXCLUDED),
                explored("A#cutOff", 1, Stopped.TIME),
                explored("A#long", 94, Stopped.TIME),
                explored("A#small", 2, Stopped.NOTHING_NEW)))
        .contains("Exploration ran fewer than 10 schedules for 3 of 5 concurrent tests");
  }

  @Test
  void moreTimeIsNotAdvisedForATestThatCannotBeExplored() {
    assertThat(
            answerAfter(
                ExploredTest.notExplored("A#a", Reason.of("it fails under every schedule"))))
        .doesNotContain("larger total");
  }

  @Test
  void aCompleteSearchWithoutAnEntrySaysOnlyThat() {
    assertThat(answerAfter(explored("A#a", 100, Stopped.SCHEDULES)))
        .isEqualTo("\nFound no bug to report in what was checked.\n\n");
  }

  private static Failure failure(
      String test, Failure.Kind kind, String location, List<String> trace, Failure.Margin margin) {
    return new Failure(
        test,
        kind,
        test,
        "fails",
        location,
        trace,
        null,
        false,
        List.of(),
        List.of(),
        null,
        List.of(),
        List.of(),
        false,
        Failure.Names.NONE,
        margin,
        null);
  }

  private static Failure suspected(String test, Failure.Margin margin) {
    return failure(test, Failure.Kind.EXCEPTION, "", List.of(), margin).asSuspected("Unconfirmed.");
  }

  private static Run runWith(List<Failure> all, Finding... findings) {
    Exploration explored = new Exploration(0, 0, 0, 0, all, Map.of(), List.of());
    return new Run(
        new Tool("0", "", ""), List.of(findings), Coverage.NONE, List.of(), explored, null, null);
  }

  @Test
  void theEntryOfAFailedScheduleHasItsFix() {
    List<String> notes = List.of("Inside the library:", "Fix: hold one lock.");
    Failure failure =
        new Failure(
            "f",
            Failure.Kind.HANG,
            "A#a",
            "hangs",
            "",
            List.of(),
            null,
            false,
            List.of(),
            List.of(),
            null,
            List.of(),
            notes,
            false,
            Failure.Names.NONE,
            null,
            "hold one lock");

    assertThat(
            new Answer(runWith(List.of(failure)), FailurePolicy.ALL, result -> "").text(List.of()))
        .contains("Fix: hold one lock.\n")
        .doesNotContain("Inside the library");
  }

  @Test
  void timeoutsAfterTheSameStallAreOneEntryAndComeLast() {
    Failure.Margin stall = new Failure.Margin(1_000, "mailer", "Mail.send(Mail.java:7)");
    List<Failure> failures =
        List.of(suspected("A#a", stall), suspected("A#b", stall), suspected("B#c", null));
    Run run = runWith(failures);

    assertThat(Entries.of(run, FailurePolicy.ALL))
        .containsExactly(failures.get(2), failures.get(0));
  }

  @Test
  void aFailureInsideALibraryPointsAtItsCaller() {
    List<String> trace =
        List.of(
            "    at sun.nio.ch.Net.poll(Net.java:1)",
            "    at com.acme.ApiTest.get(ApiTest.java:5)");
    String location = "org.http.Client.read(Client.java:9)";
    Run run = runWith(List.of(failure("A#a", Failure.Kind.EXCEPTION, location, trace, null)));

    assertThat(new Answer(run, FailurePolicy.ALL, result -> "").text(List.of()))
        .contains("at com.acme.ApiTest.get(")
        .doesNotContain("org.http");
  }

  private static FindingAccess accessIn(String method) {
    List<String> stack = List.of(method + "(Any.java:1)");
    return new FindingAccess(
        true,
        "main",
        List.of(),
        true,
        stack,
        true,
        List.of(),
        null,
        null,
        null,
        null,
        null,
        AccessContext.UNKNOWN);
  }

  static Finding finding(
      Finding.Kind kind, String variable, String doubt, String method, String otherMethod) {
    FindingContext context =
        new FindingContext(FindingContext.Origin.PROJECT, null, null, List.of(), null, doubt);
    return new Finding(
        variable,
        variable,
        kind,
        -1,
        Finding.Confidence.SUSPECTED,
        0,
        null,
        RaceClass.UNORDERED,
        null,
        1,
        1,
        null,
        false,
        accessIn(method),
        accessIn(otherMethod),
        context);
  }

  @Test
  void aSuspectedEntryHasItsDoubtAndItsFix() {
    Finding race = finding(Finding.Kind.FIELD, "Cart.total", "Maybe not.", "Cart.a", "Cart.b");

    assertThat(new Answer(runWith(List.of(), race), FailurePolicy.ALL, any -> "").text(List.of()))
        .containsSubsequence("Maybe not.", "Fix: " + race.fix());
  }

  @Test
  void aFailureNamesTheRaceThatHasNoEntryOfItsOwn() {
    Failure failure = failure("A#a", Failure.Kind.EXCEPTION, "", List.of(), null);
    Finding race = finding(Finding.Kind.FIELD, "Cart.total", null, "Cart.a", "Cart.b");
    Evidence harm = Evidence.of(race).withOutcome("A schedule failed.", failure.message());
    Run run = runWith(List.of(failure), race.withContext(race.context().withEvidence(harm)));

    assertThat(new Answer(run, FailurePolicy.ALL, any -> "").text(List.of()))
        .contains("The same entry covers the race on Cart.total.")
        .doesNotContain("2. ");
  }

  private static Finding deadlock(String method, String otherMethod) {
    return finding(Finding.Kind.DEADLOCK, otherMethod, "possible", method, otherMethod);
  }

  @Test
  void aHangStandsOnlyForTheDeadlockOfItsOwnMethods() {
    List<String> stacks = List.of("    at Pool.give(Pool.java:3)", "    at Job.end(Job.java:5)");
    Failure hang = failure("A#a", Failure.Kind.HANG, "", stacks, null);
    Finding other = deadlock("Pool.give", "Log.write");
    Run run = runWith(List.of(hang), deadlock("Pool.give", "Job.end"), other);

    assertThat(Entries.of(run, FailurePolicy.ALL)).containsExactly(hang, other);
  }

  private static RowRace extraRow(String method, String check) {
    List<RowRace.Step> steps =
        List.of(
            new RowRace.Step(1, check, "Dao.query(Dao.java:1)"),
            new RowRace.Step(2, "insert into member", "Dao.update(Dao.java:2)"),
            new RowRace.Step(2, "commit", method + "(Any.java:3)"));
    RowRace.Cause cause = new RowRace.Cause(List.of(), "member", false, "");
    return new RowRace(
        method, "member", RowPattern.EXTRA_ROW, "A#a", "", steps, List.of(), cause, null, null);
  }

  @Test
  void twoCallersOfTheSameStatementsAreOneBug() {
    List<RowRace> races =
        List.of(
            extraRow("Members.join", "select id from member where mail = 'a' and club = 1"),
            extraRow(
                "MembersController.join", "select id from member where mail = 'b' and club = 2"),
            extraRow("Members.invite", "select id from member where code = 'c'"));
    Run run =
        new Run(new Tool("0", "", ""), List.of(), Coverage.NONE)
            .withRehearsals(new Rehearsals(List.of(), races, List.of(), List.of()));

    assertThat(Entries.of(run, FailurePolicy.ALL))
        .containsExactlyInAnyOrder(races.get(0), races.get(2));
  }

  @Test
  void aSuspectedEntryGivesItsReason() {
    RowRace proved = extraRow("Members.join", "select id from member");
    RowRace race =
        new RowRace(
            proved.method(),
            "member",
            proved.pattern(),
            "A#a",
            "",
            proved.steps(),
            List.of(),
            proved.cause(),
            "a lock was held",
            null);
    Run run =
        new Run(new Tool("0", "", ""), List.of(), Coverage.NONE)
            .withRehearsals(new Rehearsals(List.of(), List.of(race), List.of(), List.of()));

    assertThat(new Answer(run, FailurePolicy.ALL, result -> "mvn verify").text(List.of()))
        .containsSubsequence(
            "1. Suspected: ", "only suspected, because a lock was held.", "Repeat:");
  }

  @Test
  void aSuspectedDataRaceGivesItsReason() {
    String doubt = "Native code may order the accesses.";
    Finding race = finding(Finding.Kind.FIELD, "Cart.total", doubt, "Cart.add", "Cart.add");
    Run run = new Run(new Tool("0", "", ""), List.of(race), Coverage.NONE);

    assertThat(new Answer(run, FailurePolicy.ALL, result -> "mvn verify").text(List.of()))
        .containsSubsequence("1. Suspected: Cart.total", doubt, "Repeat:");
  }

  private static Run runWith(Finding... findings) {
    return new Run(new Tool("0", "", ""), List.of(findings), Coverage.NONE);
  }

  private static Finding raceOn(String variable) {
    return finding(Finding.Kind.FIELD, variable, "Only a guess.", "Cart.add", "Cart.add");
  }

  private static final Answer.Origins GUESS =
      new Answer.Origins() {
        @Override
        public String commandFor(Result result) {
          return "mvn verify -Dredflag.threadSafe=Cart";
        }

        @Override
        public String guessedClassOf(Result result) {
          return "Cart";
        }
      };

  @Test
  void theCommandOfAGuessedSharingSaysThatItAssumesTheGuess() {
    assertThat(new Answer(runWith(raceOn("Cart.total")), FailurePolicy.ALL, GUESS).text(List.of()))
        .containsSubsequence("takes the guess for a fact.", "Repeat: mvn verify");
  }

  @Test
  void theFieldsOfOneConstructorAreOneEntry() {
    Run run =
        runWith(
            finding(Finding.Kind.FIELD, "Cart.total", null, "Cart.<init>", "Cart.total"),
            finding(Finding.Kind.FIELD, "Cart.items", null, "Cart.<init>", "Cart.items"),
            finding(Finding.Kind.FIELD, "Shop.carts", null, "Cart.<init>", "Shop.count"));

    assertThat(Entries.of(run, FailurePolicy.ALL)).hasSize(2);
  }

  @Test
  void theResultsOfOneRemovedLockAreOneEntry() {
    Change.LostGuard lock =
        new Change.LostGuard(
            "Cart", Set.of("Cart.add", "Tax.rate"), "removes the lock", "restore it");
    Change change = new Change(Map.of(), Set.of(), Set.of(), Map.of(), List.of(lock), Set.of());
    Run run =
        runWith(
                finding(Finding.Kind.FIELD, "Cart.total", null, "Cart.add", "Cart.add"),
                finding(Finding.Kind.FIELD, "Tax.rate", null, "Tax.set", "Tax.get"),
                finding(Finding.Kind.FIELD, "Shop.carts", null, "Shop.count", "Shop.count"))
            .withScan(
                new Scan(
                    1,
                    List.of(),
                    List.of(),
                    List.of(),
                    new Scan.Since("main", change, List.of(), List.of())));

    assertThat(Entries.of(run, FailurePolicy.ALL)).hasSize(2);
  }

  @Test
  void anEntryWithoutASafeCommandPrintsNone() {
    assertThat(
            new Answer(runWith(raceOn("Cart.total")), FailurePolicy.ALL, result -> "")
                .text(List.of()))
        .contains("1. Suspected: Cart.total")
        .doesNotContain("Repeat:");
  }

  private static String lastLinesOf(Run run) {
    return new RunText(run, FailurePolicy.ALL)
        .summaryAfter(
            new Answer(run, FailurePolicy.ALL, GUESS).digest(List.of(), List.of(), List.of()),
            "1 JVM");
  }

  @Test
  void theLastLinesHaveOneCount() {
    assertThat(lastLinesOf(runWith(raceOn("Cart.total")))).isEqualTo("Redflag: 1 finding in 1 JVM");
    assertThat(lastLinesOf(runWith(raceOn("Cart.total"), raceOn("Cart.items"))).lines())
        .containsExactly(
            "Redflag: 2 findings in 1 JVM; the answer has 1 entry, one for each bug or candidate");
  }

  @Test
  void anUnsupportedLibraryIsNamed() {
    Run run = runWith().withNotice(Notice.Kind.UNSUPPORTED, Library.MYBATIS.unsupported() + ".");
    assertThat(new Answer(run, FailurePolicy.ALL, GUESS).text(List.of()))
        .containsSubsequence("Not checked:", "this version of MyBatis");
  }

  @Test
  void anEntryPointsAtTheProjectAndNotAtAnAssertionLibrary() {
    List<RowRace.Step> steps =
        List.of(
            new RowRace.Step(
                1, "select 1", "org.assertj.core.api.Assertions.fail(Assertions.java:1)"),
            new RowRace.Step(2, "insert into member", "com.acme.Dao.update(Dao.java:2)"));
    RowRace race =
        new RowRace(
            "Members.join",
            "member",
            RowPattern.EXTRA_ROW,
            "A#a",
            "",
            steps,
            List.of(),
            new RowRace.Cause(List.of(), "member", false, ""),
            null,
            null);
    Run run =
        new Run(new Tool("0", "", ""), List.of(), Coverage.NONE)
            .withRehearsals(new Rehearsals(List.of(), List.of(race), List.of(), List.of()));
    assertThat(new Answer(run, FailurePolicy.ALL, result -> "").text(List.of()))
        .contains("at com.acme.Dao.update(")
        .doesNotContain("assertj");
  }
}
