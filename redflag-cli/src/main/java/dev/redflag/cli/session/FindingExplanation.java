package dev.redflag.cli.session;

import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Explanation;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.run.Run;
import dev.redflag.cli.status.CommandException;
import dev.redflag.report.text.FindingText;
import dev.redflag.report.text.ResultText;
import dev.redflag.text.FirstNames;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What a finding or a class means, at length. */
public final class FindingExplanation {
  private FindingExplanation() {}

  /** Explains a class by its key; null where there is none of that name. */
  public static String ofClass(String key) {
    for (RaceClass c : RaceClass.values()) {
      if (c.key().equals(key)) {
        return text(c, null);
      }
    }
    return null;
  }

  /** Explains the result whose id begins or ends so. */
  public static String of(Run run, String id) throws CommandException {
    if (run.findings().stream().noneMatch(f -> names(id, f.id()))) {
      String failures =
          run.results().stream()
              .filter(result -> names(id, result.id()))
              .map(ResultText::of)
              .collect(Collectors.joining("\n"));
      if (!failures.isEmpty()) {
        return failures;
      }
    }
    Finding f = find(run, id);
    return FindingText.unfolded(f) + "\n" + text(f.raceClass(), f);
  }

  /** Returns true if the id of one of a run's results begins or ends so. */
  public static boolean knows(Run run, String id) {
    return run.results().stream().anyMatch(result -> names(id, result.id()));
  }

  private static boolean names(String part, String id) {
    return id.startsWith(part) || id.endsWith(part);
  }

  /** Returns the one finding whose id begins or ends so. */
  public static Finding find(Run run, String id) throws CommandException {
    List<Finding> found = new ArrayList<>();
    for (Finding f : run.findings()) {
      if (f.id().startsWith(id)) {
        found.add(f);
      }
    }
    if (found.size() != 1 && run.findings().stream().anyMatch(f -> f.id().endsWith(id))) {
      found = run.findings().stream().filter(f -> f.id().endsWith(id)).toList();
    }
    if (found.size() != 1) {
      throw CommandException.usage(
          (found.isEmpty() ? "no finding has" : found.size() + " findings have")
              + " an id that begins with '"
              + id
              + (found.isEmpty()
                  ? "'; redflag report lists them"
                  : "'; name one by the end of its id: "
                      + FirstNames.of(found.stream().map(Finding::shortId).toList())));
    }
    return found.get(0);
  }

  private static String text(RaceClass c, Finding f) {
    StringBuilder out = new StringBuilder();
    out.append("Pattern: ").append(c.key()).append(", ").append(c.sentence()).append(".\n");
    if (f != null) {
      if (f.reason() != null) {
        out.append("Because: ").append(f.reason()).append(".\n");
      }
      for (String line : Explanation.details(f)) {
        out.append("Order:   ").append(line).append(".\n");
      }
    }
    if (c.benign()) {
      out.append("Harm:    often none; the page below says when it is harmful.\n");
    }
    out.append("Fix:     ").append(f == null ? c.repair() : Advice.of(f)).append(".\n");
    out.append("Page:    docs/patterns/")
        .append(c.key())
        .append(".md, in Redflag's archive or repository\n");
    return out.toString();
  }
}
