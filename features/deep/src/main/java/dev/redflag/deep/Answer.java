package dev.redflag.deep;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.report.text.Description;
import dev.redflag.report.text.RowText;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import dev.redflag.text.TestNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a deep run to its answer: the bugs, what was checked, and what was not.
 *
 * @param change null unless the run is limited to one
 * @param shared the classes that two threads of a repetition have shared
 */
record Answer(
    Run run,
    FailurePolicy policy,
    Origins origins,
    @Nullable ChangeScope change,
    Set<String> shared) {
  private static final int MAX_ENTRIES = 10;
  private static final int MAX_SENTENCE = 300;
  private static final int FEW_SCHEDULES = 10;

  private static final Prefixes ASSERTION_LIBRARIES =
      Prefixes.of(
          "org.assertj.",
          "org.hamcrest.",
          "org.opentest4j.",
          "com.google.common.truth.",
          "org.awaitility.",
          "org.mockito.",
          "io.kotest.",
          "kotlin.test.");

  /** How each result was found. */
  interface Origins {
    /** Returns the command that repeats a result alone, or an empty string if none is safe. */
    String commandFor(Result result);

    /** Returns the class without whose guessed sharing a result would not exist, or null. */
    default @Nullable String guessedClassOf(Result result) {
      return null;
    }

    /** Returns true if a test of a result has an effect outside the build. */
    default boolean meetsGuard(Result result) {
      return false;
    }
  }

  Answer(Run run, FailurePolicy policy, Origins origins) {
    this(run, policy, origins, null, Set.of());
  }

  String text(List<Gap> omissions) {
    return digest(List.of(), omissions, List.of()).text();
  }

  Digest digest(List<String> coverage, List<Gap> omissions, List<String> more) {
    List<Result> bugs = Entries.of(run, policy, origins, this::isOlder);
    List<String> remarks = new ArrayList<>();
    if (bugs.size() > MAX_ENTRIES) {
      remarks.add("The report has the other results.");
    }
    remarks.addAll(more);
    addDependencies(remarks);
    return new Digest(
        bugs.stream().limit(MAX_ENTRIES).map(this::entryOf).toList(),
        remarks,
        coverage.stream().map(Answer::capitalized).toList(),
        limits(omissions).stream().map(Answer::capitalized).toList(),
        run.openResults().stream()
            .collect(Collectors.toMap(Result::id, origins::commandFor, (first, same) -> first)),
        Map.of(),
        change == null ? null : headlineOf(bugs, change));
  }

  private boolean isOlder(Result result) {
    return change != null && change.isOlder(result);
  }

  private String headlineOf(List<Result> bugs, ChangeScope scope) {
    long older = bugs.stream().filter(this::isOlder).count();
    long added = bugs.size() - older;
    Set<String> all = new HashSet<>(shared);
    Stream.ofNullable(run.coverage().sharing())
        .forEach(sharing -> all.addAll(sharing.sharedClasses()));
    Set<String> unshared = scope.unshared(all);
    return "The change has "
        + (added == 0
            ? "no new entry in what was checked"
            : added + (added == 1 ? " new entry" : " new entries"))
        + (older == 0 ? "." : ", and the ordinary run has " + Plural.of(older, "older one") + ".")
        + (run.notices().stream().anyMatch(notice -> notice.kind() == Notice.Kind.INCOMPLETE)
            ? " The check is incomplete."
            : "")
        + (unshared.isEmpty()
            ? ""
            : " No two threads shared "
                + Plural.of(unshared.size(), "changed class")
                + ": "
                + String.join(", ", unshared)
                + ".");
  }

  private static String capitalized(String sentence) {
    return Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
  }

  /** Returns what was not checked, the faults first, and then what has cost the most tests. */
  private List<String> limits(List<Gap> omissions) {
    List<Gap> limits = new ArrayList<>(omissions);
    Sharing sharing = run.coverage().sharing();
    addShortSearches(limits);
    List<String> guessed =
        run.findings().stream()
            .flatMap(finding -> Stream.ofNullable(origins.guessedClassOf(finding)))
            .toList();
    List<String> untested =
        sharing == null
            ? List.of()
            : sharing.untested().stream()
                .map(Sharing.ProjectClass::name)
                .filter(name -> !guessed.contains(name))
                .toList();
    if (!untested.isEmpty() && !Entries.isOfChange(run)) {
      limits.add(
          new Gap(
              0,
              "no test shared "
                  + Plural.of(untested.size(), "class")
                  + " written for several threads: "
                  + FirstNames.of(untested)));
    }
    for (Notice notice : run.notices()) {
      switch (notice.kind()) {
        case INCOMPLETE, NOTHING_CHECKED, UNUSED, UNMATCHED ->
            limits.add(new Gap(Gap.FAULT, notice.text()));
        case PARTIAL, UNSUPPORTED -> limits.add(new Gap(1, notice.text()));
        default -> {}
      }
    }
    return limits.stream()
        .sorted(Comparator.comparingLong(Gap::tests).reversed())
        .map(Gap::text)
        .toList();
  }

  private void addShortSearches(List<Gap> limits) {
    Exploration exploration = run.exploration();
    if (exploration == null) {
      return;
    }
    List<ExploredTest> concurrent =
        exploration.tests().stream()
            .filter(test -> !test.has(Reason.Cause.NO_SECOND_THREAD))
            .filter(test -> !test.has(Reason.Cause.EXCLUDED))
            .toList();
    long cutOff = countMethods(concurrent.stream().filter(Answer::isCutOff));
    if (cutOff > 0) {
      limits.add(
          new Gap(
              cutOff,
              "exploration ran fewer than %d schedules for %d of %s. Try a larger total."
                  .formatted(
                      FEW_SCHEDULES,
                      cutOff,
                      Plural.of(countMethods(concurrent.stream()), "concurrent test"))));
    }
  }

  private static long countMethods(Stream<ExploredTest> tests) {
    return tests.map(test -> TestNames.methodOf(test.test())).distinct().count();
  }

  private static boolean isCutOff(ExploredTest test) {
    return test.needsMoreTime()
        || (test.stopped() == ExploredTest.Stopped.TIME && test.schedules() < FEW_SCHEDULES);
  }

  static String subjectOf(Result result) {
    return result.match(
        RaceGroup::subject,
        failure -> Description.of(failure).subject(),
        RowText::title,
        candidate -> Description.of(candidate).subject());
  }

  private Digest.Entry entryOf(Result result) {
    String sentence =
        result.match(
            finding -> finding.kind().title() + ": " + finding.raceClass().sentence(),
            failure -> "Under one schedule, " + Description.of(failure).sentence(),
            rows -> "Race on rows: " + rows.pattern().sentence(),
            candidate -> Description.of(candidate).sentence());
    String shown =
        sentence.length() <= MAX_SENTENCE ? sentence : sentence.substring(0, MAX_SENTENCE) + "..";
    List<String> sentences = new ArrayList<>(List.of(capitalized(shown) + "."));
    if (isOlder(result)) {
      sentences.add(0, "Older than this change: the base has it too.");
    }
    if (result.isDeadlock()) {
      sentences.add(
          "The locks are taken in " + String.join(", ", Entries.lockingMethodsOf(result)) + ".");
    }
    qualificationsOf(result).forEach(sentences::add);
    Stream.ofNullable(change == null ? null : change.causeOf(result)).forEach(sentences::add);
    if (result instanceof Failure failure && failure.suspected()) {
      sentences.addAll(failure.notes());
    } else if (result.fix() != null) {
      sentences.add(Failure.FIX + result.fix() + ".");
    }
    if (result.isInTestCode()) {
      sentences.add("Only a test is wrong: main code takes no part in this.");
    }
    String command = origins.commandFor(result);
    if (origins.guessedClassOf(result) != null
        && result.weight() != Result.Weight.FAILS
        && !command.isEmpty()) {
      sentences.add("The next command sets threadSafe, so it takes the guess for a fact.");
    }
    if (origins.meetsGuard(result)) {
      sentences.add("Its test has an effect outside the build, which the next command has again.");
    }
    return new Digest.Entry(
        result.id(),
        Entries.strengthOf(result).label,
        subjectOf(result),
        locationOf(result),
        sentences.stream().distinct().toList(),
        command);
  }

  /** Returns the sentences on what else an entry covers, or on why it is in doubt. */
  private Stream<String> qualificationsOf(Result result) {
    return result.match(
        finding -> Stream.ofNullable(finding.context().doubt()),
        failure ->
            Stream.of(Entries.racesBehind(failure, run))
                .filter(variables -> !variables.isEmpty())
                .map(
                    variables ->
                        "The same entry covers the race on " + FirstNames.of(variables) + "."),
        rows ->
            Stream.ofNullable(rows.doubt())
                .map(doubt -> "It is only suspected, because " + doubt + "."),
        candidate -> Stream.empty());
  }

  /** Returns the first line of the project, since a result may start inside a library. */
  private static String locationOf(Result result) {
    Stream<String> ofProject =
        result instanceof Finding finding
            ? finding.accesses().stream()
                .flatMap(access -> Stream.ofNullable(access.context().projectFrame()))
            : callersOfLibrary(result);
    Stream<String> ofLanes = result.lanes().stream().flatMap(lane -> lane.stack().stream());
    return Stream.of(ofProject, Stream.of(result.location()), ofLanes)
        .flatMap(Function.identity())
        .filter(
            frame ->
                !frame.isEmpty()
                    && !frame.contains(".access$")
                    && !Frames.isFramework(frame)
                    && !ASSERTION_LIBRARIES.match(frame))
        .findFirst()
        .orElse("");
  }

  /**
   * Returns the stack trace of a failure inside a library. That trace omits the library's frames.
   */
  private static Stream<String> callersOfLibrary(Result result) {
    List<String> details = result instanceof Failure failure ? failure.details() : List.of();
    List<String> frames =
        details.stream()
            .map(String::strip)
            .filter(line -> line.startsWith("at "))
            .map(line -> line.substring("at ".length()))
            .toList();
    return frames.contains(result.location()) ? Stream.empty() : frames.stream();
  }

  private void addDependencies(List<String> lines) {
    List<Finding> hidden =
        run.findings().stream()
            .filter(
                finding ->
                    !finding.suppressed() && finding.isInDependency() && !policy.shows(finding))
            .toList();
    if (!hidden.isEmpty()) {
      lines.add(
          "Inside dependencies, Redflag made "
              + Plural.of(hidden.size(), "finding")
              + ", which cannot fail the run: "
              + FirstNames.of(
                  hidden.stream().map(f -> String.valueOf(f.context().jar())).distinct().toList()));
    }
  }
}
