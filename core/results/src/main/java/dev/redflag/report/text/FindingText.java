package dev.redflag.report.text;

import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Explanation;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.GeneratedNames;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.ScheduleFindings;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** One finding as text: what raced, where, why nothing ordered it, and how to fix it. */
@NullMarked
public final class FindingText {
  private static final String RULE = "=".repeat(72) + "\n";
  private static final int START_FRAMES = 10;
  private static final int SUBMISSION_FRAMES = 3;
  private static final int TESTS = 3;
  private static final int OTHER_PAIRS = 3;
  private static final String CHANGING_CALL =
      ".*\\.(add|compute|merge|offer|poll|pop|push|put|remove|replace|retain)\\w*";

  private final StringBuilder out = new StringBuilder(1024);
  private final Finding finding;
  private final boolean fold;

  /** True if the call of the current access may not have returned yet. */
  private boolean isLive;

  private static final int DESCRIBED_TESTS = 5;

  private FindingText(Finding finding, boolean fold) {
    this.finding = finding;
    this.fold = fold;
  }

  static Description describe(Finding finding) {
    FindingContext context = finding.context();
    String title =
        finding.kind().title()
            + " on "
            + finding.variable()
            + (context.holder() == null ? "" : ", held in " + context.holder())
            + (finding.isInDependency() ? ", inside the dependency " + context.jar() : "");
    List<String> sentences = new ArrayList<>(List.of(Explanation.of(finding)));
    sentences.addAll(Evidence.of(finding).witness());
    List<String> tests = context.tests();
    if (!tests.isEmpty()) {
      sentences.add(
          (tests.size() == 1 ? "Test: " : "Tests: ")
              + String.join(", ", tests.subList(0, Math.min(tests.size(), DESCRIBED_TESTS)))
              + (tests.size() > DESCRIBED_TESTS ? " and more." : "."));
    }
    sentences.add("Fix: " + finding.fix() + ".");
    RaceClass pattern = finding.raceClass();
    String inTest = tests.isEmpty() ? "" : " in " + tests.get(0);
    return new Description(
        finding,
        title,
        finding.kind().noun(),
        finding.variable(),
        title,
        pattern.key(),
        finding.kind().title() + inTest + ", " + pattern.key() + ": " + pattern.sentence(),
        List.of(),
        List.of(Description.Paragraph.of(sentences)));
  }

  /** Returns a finding with its framework frames folded. */
  public static String of(Finding finding) {
    return RULE + new FindingText(finding, true).body(List.of()) + RULE;
  }

  /**
   * Returns a finding that has just occurred. A call such as {@code Set.add} is checked as a read
   * before it runs, and only its result shows whether it writes.
   */
  public static String live(Finding finding, boolean fold) {
    FindingText text = new FindingText(finding, fold);
    text.isLive = true;
    return RULE + text.body(List.of()) + RULE;
  }

  /** Returns a finding with all of its frames. */
  public static String unfolded(Finding finding) {
    return RULE + new FindingText(finding, false).body(List.of()) + RULE;
  }

  /** Returns the leading finding of a group, and one line for each of the next few. */
  public static String of(RaceGroup group) {
    return RULE + withoutRules(group) + RULE;
  }

  /** Returns a group without the lines above and below it, for the message of a failed test. */
  public static String withoutRules(RaceGroup group) {
    RaceGroup shown = group.asPrinted();
    return new FindingText(shown.lead(), true).body(shown.others());
  }

  /** Returns both accesses of a finding that was first printed without its earlier stack trace. */
  public static String completion(Finding finding) {
    FindingText text = new FindingText(finding, true);
    text.isLive = true;
    text.line("Finding " + finding.id() + " occurred again, now with both stack traces");
    text.line("Variable: " + variable(finding));
    text.accesses();
    return RULE + text.out + RULE;
  }

  /** Returns the variable and its kind, as the line {@code Variable:} shows them. */
  public static String variable(Finding finding) {
    return switch (finding.kind()) {
      case FIELD -> finding.variable() + " (field)";
      case STATIC -> finding.variable() + " (static field)";
      case ARRAY -> finding.variable() + " (array, element " + finding.index() + ")";
      case OBJECT -> finding.variable() + " (state of the object)";
      case DEADLOCK -> finding.variable() + " (deadlock)";
      case ATOMICITY -> finding.variable() + " (check-then-act)";
    };
  }

  /** Returns both accesses of a finding in one clause. */
  public static String pair(Finding finding) {
    if (!finding.kind().isRace()) {
      return Evidence.of(finding).foldedSteps().stream()
          .map(Map.Entry::getValue)
          .filter(step -> step.role() != Role.HOLDS)
          .map(step -> step.key() + " at " + step.place())
          .collect(Collectors.joining(" and "));
    }
    return site(finding.current()) + " and " + site(finding.earlier());
  }

  private static String site(FindingAccess access) {
    return access.kind()
        + " at "
        + (access.stack().isEmpty() ? "an unknown location" : access.stack().get(0));
  }

  private String body(List<Finding> others) {
    if (finding.kind().isRace()) {
      race();
    } else {
      steps();
    }
    witness();
    others(others);
    line("");
    line(Explanation.of(finding));
    line(
        "Finding "
            + finding.id()
            + ", "
            + finding.raceClass().key()
            + ": "
            + finding.raceClass().sentence()
            + ".");
    line("Fix: " + Advice.of(finding) + ".");
    if (finding.pair() != null && !isInGeneratedCode()) {
      line("Pair: " + finding.pair());
    }
    return out.toString();
  }

  private boolean isInGeneratedCode() {
    return finding.accesses().stream()
        .map(access -> Frames.method(access.site()))
        .anyMatch(
            method ->
                GeneratedNames.isGenerated(Frames.className(method))
                    || GeneratedNames.isGeneratedMember(
                        method.substring(method.lastIndexOf('.') + 1)));
  }

  private void race() {
    line("WARNING: DATA RACE");
    line("Variable: " + variable(finding));
    if (finding.context().evidence() != null) {
      line("Confidence: " + confidence());
    }
    context();
    accesses();
    cause(finding.current());
    if (!finding.earlier().thread().equals(finding.current().thread())) {
      cause(finding.earlier());
    }
  }

  private String confidence() {
    return finding.confidence().key();
  }

  private void steps() {
    boolean deadlock = finding.kind() == Finding.Kind.DEADLOCK;
    boolean possible = deadlock && finding.confidence() != Finding.Confidence.PROVED;
    line(
        "WARNING: "
            + (possible ? "POSSIBLE " : "")
            + finding.kind().noun().toUpperCase(Locale.ROOT));
    line((deadlock ? "Locks: " : "Container: ") + finding.variable());
    List<String> cycle = ScheduleFindings.cycleOf(finding);
    if (!cycle.isEmpty()) {
      line("Cycle: " + String.join(" -> ", cycle));
    }
    line("Confidence: " + confidence());
    context();
    for (Map.Entry<String, Evidence.Step> shown : Evidence.of(finding).foldedSteps()) {
      Evidence.Step step = shown.getValue();
      line("");
      line(shown.getKey() + ":");
      stack(step.stack());
      if (step.stack().isEmpty()) {
        line("    (this stack trace was not recorded)");
      }
    }
  }

  private void witness() {
    List<String> witness = Evidence.of(finding).witness();
    if (!witness.isEmpty()) {
      line("");
      line("Witness:");
      for (int i = 0; i < witness.size(); i++) {
        line("    " + (i + 1) + ". " + witness.get(i));
      }
    }
  }

  private void context() {
    FindingContext context = finding.context();
    if (context.root() != null) {
      line("Shared through: " + String.join(" -> ", context.sharedThrough()));
    } else if (context.holder() != null) {
      line("Held in: " + context.holder());
    }
    if (context.owner() != null) {
      line("Part of: " + context.owner().description());
    }
    SharedObject object = context.object();
    if (context.jar() != null && context.origin() == Origin.DEPENDENCY) {
      line("Dependency: " + context.jar());
    } else if (context.jar() != null && object != null) {
      // An array or a JDK object comes from a module of the JDK, or else from the project.
      boolean isPassed =
          object.type().equals(finding.variable())
              && !context.jar().matches("(java|jdk)\\.[a-z.]+(?<!\\.jar)");
      line(
          isPassed
              ? "Passed to: " + context.jar()
              : "Shared object: " + object.type() + " from " + context.jar());
    }
    if (context.inTestCode()) {
      line("Scope: the variable and both accesses are in test code");
    }
    List<String> tests = context.tests();
    for (String test : tests.subList(0, Math.min(tests.size(), TESTS))) {
      line("Test: " + test);
    }
    if (tests.size() > TESTS) {
      line("      and " + Plural.of(tests.size() - TESTS, "more test"));
    }
  }

  private void accesses() {
    line("");
    access(currentKind(), finding.current(), false);
    line("");
    String before = finding.caught() ? "At the same time, " : "Previous ";
    access(before + finding.earlier().kind(), finding.earlier(), finding.unseen());
  }

  private String currentKind() {
    if (finding.current().write()) {
      return "Write";
    }
    String operation = finding.current().operation();
    boolean mayWrite =
        isLive
            && finding.kind() == Finding.Kind.OBJECT
            && operation != null
            && operation.matches(CHANGING_CALL);
    return mayWrite ? "Possible write" : "Read";
  }

  private void access(String kind, FindingAccess access, boolean unseen) {
    String location =
        finding.kind() == Finding.Kind.ARRAY
            ? "element " + finding.index() + " of " + finding.variable()
            : finding.variable();
    if (access.equals(finding.earlier())) {
      location = Objects.requireNonNullElse(CoarseWarnings.earlierLocation(finding), location);
    }
    if (unseen) {
      line(
          kind
              + " of "
              + location
              + " by "
              + access.thread()
              + (access.seen() == null ? "" : ", " + access.seen()));
      return;
    }
    String value = access.seen() == null ? "" : access.seen() + ", ";
    line(
        kind
            + " of "
            + location
            + " by thread \""
            + access.thread()
            + "\", "
            + value
            + locks(access)
            + ":");
    if (access.operation() != null) {
      line("    by calling " + access.operation());
    }
    stack(access.stack());
    if (access.isCut() && !(fold && endsFolded(access.stack()))) {
      line("    (the stack trace is cut at " + access.stack().size() + " frames)");
    }
    if (!access.wholeStack()) {
      line(
          access.stack().size() > 1
              ? "    (this stack trace is from another execution of the same line)"
              : "    (the rest of this stack trace was not recorded)");
    }
  }

  private static boolean endsFolded(List<String> stack) {
    List<FoldedStack.Part> parts = FoldedStack.of(stack);
    return parts.get(parts.size() - 1).folded();
  }

  private static String locks(FindingAccess access) {
    if (!access.locksKnown()) {
      return "locks not known";
    }
    return access.locks().isEmpty()
        ? "holding no lock"
        : "holding " + String.join(", ", access.locks());
  }

  private void stack(List<String> stack) {
    for (FoldedStack.Part part : FoldedStack.of(stack)) {
      if (fold && part.folded()) {
        line("    ... " + part.frames().size() + " framework frames");
      } else {
        part.frames().forEach(frame -> line("    at " + frame));
      }
    }
  }

  /** Says how the thread came to make its access: by a task, or by its own start. */
  private void cause(FindingAccess access) {
    if (!access.context().submittedAt().isEmpty()) {
      callers(
          "The task in thread \"" + access.thread() + "\" was submitted at:",
          access.context().submittedAt(),
          SUBMISSION_FRAMES);
    } else if (finding.showsThreadStart(access)) {
      callers(
          "Thread \"" + access.thread() + "\" was started at:", access.startedAt(), START_FRAMES);
    }
  }

  private void callers(String heading, List<String> stack, int limit) {
    List<String> callers = fold ? FoldedStack.callers(stack) : stack;
    int shown = fold ? Math.min(callers.size(), limit) : callers.size();
    line("");
    line(heading);
    callers.subList(0, shown).forEach(frame -> line("    at " + frame));
    if (shown < callers.size()) {
      line("    ... " + (callers.size() - shown) + " more");
    }
  }

  private void others(List<Finding> others) {
    if (others.isEmpty()) {
      return;
    }
    line("");
    line("Other races on " + RaceGroup.commonPartOf(others.get(0)) + ":");
    for (Finding other : others.subList(0, Math.min(others.size(), OTHER_PAIRS))) {
      line("    " + pair(other) + ", finding " + other.id());
    }
    if (others.size() > OTHER_PAIRS) {
      line("    ... " + (others.size() - OTHER_PAIRS) + " more");
    }
  }

  /** Adds a line. Names that the program chose cannot break it or control the terminal. */
  private void line(String text) {
    out.append(Printable.of(text)).append('\n');
  }
}
