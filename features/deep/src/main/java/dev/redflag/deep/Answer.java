package dev.redflag.deep;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.analysis.rows.RowRace;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Twinning;
import dev.redflag.report.text.Description;
import dev.redflag.report.text.RowText;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The end of a deep run on the console: what was not checked, and then the bugs.
 *
 * @param commands returns the command that repeats a result alone
 */
record Answer(Run run, FailurePolicy policy, Function<Result, String> commands) {
  private static final int MAX_ENTRIES = 10;
  private static final int MAX_SENTENCE = 300;
  private static final int FEW_SCHEDULES = 10;

  String text(List<Notice> omissions) {
    List<String> lines = new ArrayList<>(List.of(""));
    addLimits(omissions, lines);
    List<Result> entries = Entries.of(run, policy);
    lines.add(
        entries.isEmpty()
            ? "Found no bug to report in what was checked."
            : "Found, with the strongest evidence first:");
    for (int i = 0; i < Math.min(MAX_ENTRIES, entries.size()); i++) {
      addEntry(i + 1, entries.get(i), lines);
    }
    if (entries.size() > MAX_ENTRIES) {
      lines.add("The report has " + (entries.size() - MAX_ENTRIES) + " more.");
    }
    addDependencies(lines);
    lines.add("");
    return lines.stream().map(line -> Printable.of(line) + '\n').collect(Collectors.joining());
  }

  private void addLimits(List<Notice> omissions, List<String> lines) {
    List<String> limits = new ArrayList<>(omissions.stream().map(Notice::text).toList());
    Rehearsals rehearsals = run.rehearsals();
    if (rehearsals != null
        && (rehearsals.methods().isEmpty() || !rehearsals.notRehearsed().isEmpty())) {
      limits.add(
          "rehearsed "
              + Plural.of(rehearsals.methods().size(), "writing method")
              + (rehearsals.notRehearsed().isEmpty()
                  ? "."
                  : ", and left out "
                      + rehearsals.notRehearsed().size()
                      + "; the report says why."));
    }
    Sharing sharing = run.coverage().sharing();
    Twinning twins = sharing == null ? null : sharing.twins();
    if (twins != null && twins.twinned() < twins.tests()) {
      limits.add(
          (twins.tests() - twins.twinned())
              + " of "
              + Plural.of(twins.tests(), "test")
              + " could not run as twins; the report says why.");
    }
    if (twins != null && !twins.unfinished().isEmpty()) {
      limits.add(
          Plural.of(twins.unfinished().size(), "test")
              + " did not finish as twins; the report says why.");
    }
    addShortSearches(limits);
    List<String> untested =
        sharing == null
            ? List.of()
            : sharing.untested().stream().map(Sharing.ProjectClass::name).toList();
    if (!untested.isEmpty()) {
      limits.add(
          "no test shared "
              + Plural.of(untested.size(), "class")
              + " written for several threads: "
              + FirstNames.of(untested));
    }
    for (Notice notice : run.notices()) {
      if (List.of(
              Notice.Kind.INCOMPLETE,
              Notice.Kind.NOTHING_CHECKED,
              Notice.Kind.PARTIAL,
              Notice.Kind.UNUSED)
          .contains(notice.kind())) {
        limits.add(notice.text());
      }
    }
    if (!limits.isEmpty()) {
      lines.add("Not checked:");
      limits.forEach(
          limit -> lines.add("  " + Character.toUpperCase(limit.charAt(0)) + limit.substring(1)));
      lines.add("");
    }
  }

  private void addShortSearches(List<String> limits) {
    Exploration exploration = run.exploration();
    if (exploration == null) {
      return;
    }
    List<ExploredTest> concurrent =
        exploration.tests().stream()
            .filter(test -> !ExploredTest.NO_SECOND_THREAD.equals(test.reason()))
            .filter(test -> !ExploredTest.EXCLUDED.equals(test.reason()))
            .toList();
    long cutOff = concurrent.stream().filter(Answer::isCutOff).count();
    if (cutOff > 0) {
      limits.add(
          "exploration ran fewer than %d schedules for %d of %s; the report says why."
              .formatted(FEW_SCHEDULES, cutOff, Plural.of(concurrent.size(), "concurrent test")));
    }
  }

  private static boolean isCutOff(ExploredTest test) {
    return !test.isExplored()
        || (test.stopped() == ExploredTest.Stopped.TIME && test.schedules() < FEW_SCHEDULES);
  }

  private void addEntry(int number, Result result, List<String> lines) {
    Description description = Description.of(result);
    String subject = description.subject();
    String sentence = description.sentence();
    if (result instanceof Finding finding) {
      subject = RaceGroup.subject(finding);
      sentence = finding.kind().title() + ": " + finding.raceClass().sentence();
    } else if (result instanceof RowRace race) {
      subject = RowText.title(race);
      sentence = "Race on rows: " + race.pattern().sentence();
    } else if (result instanceof Failure) {
      sentence = "Under one schedule, " + sentence;
    }
    String indent = " ".repeat(5);
    String shown =
        sentence.length() <= MAX_SENTENCE ? sentence : sentence.substring(0, MAX_SENTENCE) + "..";
    lines.add("%3d. %s: %s".formatted(number, Entries.strengthOf(result).label, subject));
    if (!result.location().isEmpty()) {
      lines.add(indent + "at " + result.location());
    }
    lines.add(indent + Character.toUpperCase(shown.charAt(0)) + shown.substring(1) + ".");
    if (result instanceof Failure failure && failure.suspected()) {
      failure.notes().forEach(note -> lines.add(indent + note));
    } else if (result instanceof Finding finding && finding.context().doubt() != null) {
      lines.add(indent + finding.context().doubt());
    } else if (result instanceof RowRace race && race.doubt() != null) {
      lines.add(indent + "It is only suspected, because " + race.doubt() + ".");
    }
    lines.add(indent + "Repeat: " + commands.apply(result));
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
          "Inside dependencies, "
              + Plural.of(RaceGroup.of(hidden).size(), "variable")
              + " raced, which does not fail the run: "
              + FirstNames.of(
                  hidden.stream().map(f -> String.valueOf(f.context().jar())).distinct().toList()));
    }
  }
}
