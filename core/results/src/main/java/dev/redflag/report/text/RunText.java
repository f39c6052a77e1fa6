package dev.redflag.report.text;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.Owner;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.finding.ScheduleFindings;
import dev.redflag.analysis.finding.StackClusters;
import dev.redflag.analysis.run.Coverage.Unmodelled;
import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.FastCoverage;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The text about a whole run. Every method returns complete lines, or an empty string. */
@NullMarked
public record RunText(Run run, FailurePolicy policy) {
  /** Returns the groups of findings that the console shows in full. */
  public List<RaceGroup> shown() {
    return RaceGroup.of(run.findings().stream().filter(policy::shows).toList());
  }

  private List<RaceGroup> failing() {
    return RaceGroup.of(run.findings().stream().filter(policy::fails).toList());
  }

  /** Returns the races on rows that fail the run. */
  public List<RowRace> failingRowRaces() {
    return run.rowRaces().stream().filter(policy::fails).toList();
  }

  /** Returns true if the run passes. Its ending is then brief, and the reports have the details. */
  public boolean passes() {
    return Verdict.of(run, policy) == Verdict.CLEAN;
  }

  /**
   * Returns the races of a failing run in brief: first those that fail it, and then the suspected
   * ones.
   */
  public String brief() {
    List<RaceGroup> suspected =
        shown().stream()
            .filter(group -> group.findings().stream().noneMatch(policy::fails))
            .toList();
    return RaceSummary.of(failing())
        + RowText.brief(failingRowRaces())
        + ((suspected.isEmpty() || passes())
            ? ""
            : "Only suspected, which does not fail the run:\n" + RaceSummary.entries(suspected));
  }

  /** Returns one block for each group of findings. */
  public String blocks() {
    StringBuilder out = new StringBuilder();
    StackClusters.unfolded(shown()).forEach(group -> out.append(FindingText.of(group)));
    return out + ResultText.blocks(run.openRowRaces());
  }

  /** Returns one block for each finding, with all frames. */
  public String everyFinding() {
    StringBuilder out = new StringBuilder();
    run.findings().stream().filter(policy::shows).forEach(f -> out.append(FindingText.unfolded(f)));
    return out + ResultText.blocks(run.openRowRaces());
  }

  /** Returns true if the blocks do not show every finding, because some are grouped. */
  public boolean groupsFindings() {
    return shown().stream().anyMatch(group -> !group.others().isEmpty());
  }

  /** Returns one line for each group of findings, the most important first. */
  public String list() {
    StringBuilder out = new StringBuilder();
    int number = 0;
    for (RaceGroup group : StackClusters.unfolded(shown())) {
      Finding lead = group.lead();
      Owner owner = group.owner();
      String holder = owner == null ? lead.context().holder() : owner.name();
      List<String> tests = lead.context().tests();
      String line =
          "  "
              + ++number
              + ". "
              + FindingText.variable(lead)
              + (holder == null ? "" : " in " + holder)
              + ", "
              + FindingText.pair(lead)
              + (group.others().isEmpty()
                  ? ""
                  : ", and " + Plural.of(group.others().size(), "more finding"))
              + (tests.isEmpty() ? "" : ", in " + tests.get(0))
              + (tests.size() < 2 ? "" : " and " + Plural.of(tests.size() - 1, "more test"))
              + ", "
              + Plural.of(group.count(), "time");
      out.append(Printable.of(line)).append('\n');
    }
    return out.toString();
  }

  /** Returns one line for each dependency whose findings are not shown in full. */
  public String dependencies() {
    Map<String, List<Finding>> byJar = new TreeMap<>();
    for (Finding f : run.findings()) {
      if (!f.suppressed() && !policy.shows(f) && f.context().origin() == Origin.DEPENDENCY) {
        String jar = Objects.requireNonNullElse(f.context().jar(), "a dependency");
        byJar.computeIfAbsent(jar, key -> new ArrayList<>()).add(f);
      }
    }
    StringBuilder out = new StringBuilder();
    byJar.forEach(
        (jar, findings) ->
            out.append("Redflag: dependency " + Printable.of(jar) + " has ")
                .append(Plural.of(findings.size(), "finding") + " on ")
                .append(Plural.of(RaceGroup.of(findings).size(), "variable") + ".\n"));
    return out.toString();
  }

  /** Returns one line for each cluster of lockset warnings that have similar stack traces. */
  public String clusters() {
    List<RaceGroup> warnings =
        shown().stream().filter(group -> StackClusters.isWarning(group.lead())).toList();
    StringBuilder out = new StringBuilder();
    for (List<RaceGroup> cluster : StackClusters.of(warnings)) {
      if (cluster.size() > 1) {
        List<String> names = cluster.stream().map(RaceGroup::name).toList();
        out.append(
                "Redflag: the warnings on "
                    + names.size()
                    + " variables have similar stack traces and may have one cause: ")
            .append(Printable.of(FirstNames.of(names)))
            .append("\n");
      }
    }
    int folded = warnings.size() - StackClusters.unfolded(warnings).size();
    return folded == 0
        ? out.toString()
        : out
            + "Redflag: the console leaves out "
            + Plural.of(folded, "similar warning")
            + ". The reports and the option verbose show all.\n";
  }

  /** Returns the notices of the run, one per line. */
  public String notices() {
    return noticesWithout(List.of());
  }

  /** Returns the notices of the run other than the given ones, one per line. */
  public String noticesWithout(List<Notice> omitted) {
    StringBuilder out = new StringBuilder();
    for (Notice notice : run.notices()) {
      if (notice.kind() != Notice.Kind.SKIPPED_TEST && !omitted.contains(notice)) {
        out.append("Redflag: ").append(Printable.of(notice.text())).append('\n');
      }
    }
    return out.toString();
  }

  /**
   * Returns a line about JDK calls that may have synchronized threads unnoticed. Calls by test
   * frameworks and other tools are left out, because the user cannot act on them.
   */
  public String unmodelledCalls() {
    List<Unmodelled> calls =
        run.coverage().unmodelled().stream().filter(call -> !Frames.isTool(call.site())).toList();
    if (calls.isEmpty()) {
      return "";
    }
    Unmodelled first = calls.get(0);
    return "Redflag: "
        + Plural.of(calls.stream().mapToLong(Unmodelled::calls).sum(), "call")
        + " may have synchronized threads in a way that is not modelled: "
        + first.method()
        + (first.site().isEmpty() ? "" : " at " + first.site())
        + (calls.size() == 1 ? "" : " and " + Plural.of(calls.size() - 1, "more site"))
        + ". The JSON report lists them under coverage.\n";
  }

  /**
   * Returns the summary line without its line break, after a line that explains its count if that
   * is necessary. Scripts read the start of the summary line.
   *
   * @param place what ran: a main class, or a number of JVMs
   */
  public String summary(String place) {
    return breakdown() + countLine(place);
  }

  /**
   * Returns the summary line after an answer, without its line break. If its count differs from the
   * number of entries, it says why.
   */
  public String summaryAfter(Digest answer, String place) {
    long findings = (long) run.open() + run.openRowRaces().size();
    long inDependencies =
        run.findings().stream()
            .filter(each -> !each.suppressed() && each.isInDependency() && !policy.shows(each))
            .count();
    int entries = answer.entries().size();
    if (findings == entries && inDependencies == 0) {
      return countLine(place);
    }
    return countLine(place)
        + (inDependencies == 0 ? "" : "; " + inDependencies + " inside dependencies")
        + (entries == 0
            ? "; the answer has no entry"
            : "; the answer has "
                + entries
                + (entries == 1 ? " entry" : " entries")
                + ", one for each bug or candidate");
  }

  private String countLine(String place) {
    long skipped = run.notices().stream().filter(n -> n.kind() == Notice.Kind.SKIPPED_TEST).count();
    FastCoverage fast = run.coverage().fast();
    return "Redflag: "
        + Plural.of(run.open() + run.openRowRaces().size(), "finding")
        + " in "
        + place
        + (skipped == 0 ? "" : "; " + Plural.of(skipped, "test") + " skipped")
        + (fast == null ? "" : "; " + fast.phrase());
  }

  /** Returns a line about the findings that are grouped, pass or are not counted, or nothing. */
  private String breakdown() {
    long inDependencies = 0;
    long rows = run.openRowRaces().size();
    long suspected = rows - failingRowRaces().size();
    long inTests = 0;
    for (Finding f : run.findings()) {
      if (!f.suppressed() && !policy.fails(f)) {
        if (f.context().origin() == Origin.DEPENDENCY && !policy.dependencies()) {
          inDependencies++;
        } else if (!policy.shows(f)) {
          inTests++;
        } else {
          suspected++;
        }
      }
    }
    List<String> passing = new ArrayList<>();
    if (inDependencies > 0) {
      passing.add(inDependencies + " in dependencies");
    }
    if (inTests > 0) {
      passing.add(inTests + " in test code");
    }
    if (suspected > 0) {
      passing.add(suspected + " suspected");
    }
    List<String> clauses = new ArrayList<>();
    long failing = run.findings().stream().filter(policy::fails).count();
    List<Finding> leads = failing().stream().map(RaceGroup::lead).toList();
    if (leads.size() < failing) {
      clauses.add("the findings come down to " + ScheduleFindings.count(leads));
    }
    if (!passing.isEmpty()) {
      clauses.add(
          "of the findings, "
              + String.join(" and ", passing)
              + ((inDependencies + inTests + suspected == 1) ? " does" : " do")
              + " not fail the run");
    }
    long suppressed = run.suppressed() + run.rowRaces().size() - rows;
    if (suppressed > 0) {
      clauses.add("the count leaves out " + Plural.of(suppressed, "suppressed finding"));
    }
    return clauses.isEmpty() ? "" : "Redflag: " + String.join("; ", clauses) + ".\n";
  }

  /**
   * Returns what to do about the races that fail the run, if there are any.
   *
   * @param baseline how to write the baseline
   */
  public String nextSteps(String baseline) {
    if (run.findings().stream().noneMatch(policy::fails) && failingRowRaces().isEmpty()) {
      return "";
    }
    return "Next, choose one:\n"
        + "  fix       follow the line \"Fix:\" of each race\n"
        + "  suppress  list an intended race in a file, and name it in the option \"suppressions\"\n"
        + "  baseline  accept today's races and fail on new ones:"
        + (baseline.contains("\n") ? "\n" + baseline.indent(14) : " " + baseline + "\n");
  }

  /** Returns everything that precedes the summary line at the end of a run. */
  public String remarks() {
    return FailureText.ofRun(run) + otherRemarks();
  }

  /** Returns the remarks without those about exploration. */
  public String otherRemarks() {
    return clusters()
        + (passes() ? "" : dependencies())
        + unmodelledCalls()
        + notices()
        + SharingText.line(run.coverage().sharing(), run.scan())
        + RowText.line(run);
  }

  /** Returns the remarks and the summary line. */
  public String ending(String place) {
    return remarks() + summary(place) + "\n";
  }
}
