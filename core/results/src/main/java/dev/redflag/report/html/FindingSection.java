package dev.redflag.report.html;

import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Explanation;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.Owner;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.ScheduleFindings;
import dev.redflag.report.source.Excerpt;
import dev.redflag.report.source.Frame;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.FindingText;
import dev.redflag.report.text.FoldedStack;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes findings, each as a part of a page that folds. */
final class FindingSection {
  /** How many lines before and after the racing one are shown with it. */
  private static final int CONTEXT = 3;

  /** How many more pairs of accesses an entry shows. */
  private static final int OTHERS = 20;

  private final Html html;
  private final SourceRoots sources;

  FindingSection(Html html, SourceRoots sources) {
    this.html = html;
    this.sources = sources;
  }

  /** Returns the frame that locates a finding: the project's, unless the race is a dependency's. */
  static String location(Finding f) {
    if (f.current().stack().isEmpty()) {
      return null;
    }
    return f.context().origin() == Origin.PROJECT
        ? f.current().location()
        : f.current().stack().get(0);
  }

  /** Returns the name of the variable or the object of a group. */
  static String nameOf(RaceGroup group) {
    Owner owner = group.owner();
    return owner == null ? variable(group.lead()) : owner.description();
  }

  /** Writes the body of a group's entry. */
  void write(RaceGroup group, boolean open) throws IOException {
    Finding f = group.lead();
    String module = f.context().module();
    html.element(
        "p",
        "Seen "
            + Plural.of(group.count(), "time")
            + (module == null ? "." : ", in the module " + module + "."));
    body(f, open, true);
    others(group.others(), Advice.of(f));
  }

  private void body(Finding f, boolean open, boolean withFix) throws IOException {
    if (f.context().root() != null && !f.context().sharedThrough().equals(List.of(f.variable()))) {
      html.element(
          "p",
          f.variable() + " is shared through " + String.join(" → ", f.context().sharedThrough()));
    }
    if (f.context().owner() != null) {
      html.element("p", variable(f) + " is part of " + f.context().owner().description());
    }
    List<String> tests = f.context().tests();
    if (tests.size() > 3) {
      html.markup("<details class=\"tail\"><summary>" + tests.size() + " tests</summary>\n");
      html.element("p", String.join(", ", tests));
      html.markup("</details>\n");
    } else if (!tests.isEmpty()) {
      html.element("p", (tests.size() == 1 ? "Test: " : "Tests: ") + String.join(", ", tests));
    }
    String reason = f.reason() == null ? "" : " (" + f.reason() + ")";
    html.element(
        "p",
        Explanation.of(f)
            + " Pattern "
            + f.raceClass().key()
            + reason
            + ": "
            + f.raceClass().sentence()
            + ".");
    List<String> cycle = ScheduleFindings.cycleOf(f);
    if (!cycle.isEmpty()) {
      html.element("p", "Cycle: " + String.join(" → ", cycle));
    }
    if (withFix) {
      html.element("p", "Fix: " + Advice.of(f) + ".");
    }
    if (f.suppressed() && !f.known() && !f.suppression().isEmpty()) {
      html.element("p", "Covered by the suppression " + f.suppression() + ".");
    }
    html.markup("<div class=\"pair\">\n");
    Evidence evidence = Evidence.of(f);
    if (f.kind().isRace()) {
      access(f, f.current(), "");
      access(f, f.earlier(), "Previous ");
    }
    for (Map.Entry<String, Evidence.Step> shown : evidence.foldedSteps()) {
      Evidence.Step step = shown.getValue();
      html.markup("<section>\n").element("h3", shown.getKey());
      source(step.stack());
      frames(step.stack());
      html.markup("</section>\n");
    }
    html.markup("</div>\n");
    witness(evidence.witness());
    if (f.context().evidence() == null) {
      order(f, open);
    }
  }

  private void witness(List<String> witness) throws IOException {
    if (!witness.isEmpty()) {
      html.element("h3", "Witness").markup("<ol>\n");
      for (String step : witness) {
        html.element("li", step);
      }
      html.markup("</ol>\n");
    }
  }

  private void others(List<Finding> others, String fix) throws IOException {
    for (Finding f : others.subList(0, Math.min(others.size(), OTHERS))) {
      html.markup("<details class=\"other\" id=\"").text(f.id()).markup("\">\n<summary>");
      html.text("Also: " + FindingText.pair(f)).markup("</summary>\n<div class=\"body\">\n");
      body(f, false, !Advice.of(f).equals(fix));
      html.element("p", "Finding " + f.id() + ".").markup("</div>\n</details>\n");
    }
    if (others.size() > OTHERS) {
      List<String> ids = others.stream().skip(OTHERS).map(Finding::id).toList();
      html.markup("<details class=\"tail\">")
          .element(
              "summary", "redflag.json has " + Plural.of(ids.size(), "more pair") + " of accesses");
      html.element("p", String.join(" ", ids)).markup("</details>\n");
    }
  }

  private static String variable(Finding f) {
    String shared = f.context().sharedField();
    if (shared != null) {
      return shared;
    }
    SharedObject object = f.context().object();
    return object == null ? f.variable() : object.type() + " in " + object.place();
  }

  private void access(Finding f, FindingAccess a, String before) throws IOException {
    String what = before + a.kind();
    html.markup("<section>\n");
    html.element(
        "h3",
        Character.toUpperCase(what.charAt(0)) + what.substring(1) + " by thread " + a.thread());
    html.markup("<p>").text(locks(a));
    if (a.operation() != null) {
      html.text(" It called " + a.operation() + ".");
    }
    if (a.seen() != null) {
      html.text(" It was " + a.seen() + ".");
    }
    if (a.isCut()) {
      html.text(" Its stack is cut at " + a.stack().size() + " frames.");
    }
    if (!a.wholeStack()) {
      html.text(" The stack trace of this access was not recorded in full.");
    }
    html.markup("</p>\n");
    // The project's code is not at fault for a race inside a dependency.
    source(f.isInDependency() ? a.stack().stream().limit(1).toList() : a.stack());
    frames(a.stack());
    if (!a.context().submittedAt().isEmpty()) {
      html.element("p", "The task was submitted at:");
      frames(FoldedStack.callers(a.context().submittedAt()));
    } else if (f.showsThreadStart(a)) {
      html.markup(
          "<details>\n<summary>The thread was started at</summary>\n<div class=\"body\">\n");
      frames(a.startedAt());
      html.markup("</div>\n</details>\n");
    }
    html.markup("</section>\n");
  }

  private static String locks(FindingAccess a) {
    if (!a.locksKnown()) {
      return "Its locks were not recorded.";
    }
    return a.locks().isEmpty()
        ? "It held no lock."
        : "It held " + String.join(", ", a.locks()) + ".";
  }

  private void frames(List<String> frames) throws IOException {
    for (FoldedStack.Part part : FoldedStack.of(frames)) {
      if (part.folded()) {
        html.markup(
            "<details class=\"tail\"><summary>"
                + part.frames().size()
                + " framework frames</summary>");
      }
      html.markup("<pre>").text(String.join("\n", part.frames())).markup("</pre>");
      html.markup(part.folded() ? "</details>\n" : "\n");
    }
  }

  /** The racing line with its neighbours: of the innermost frame whose source is there. */
  private void source(List<String> stack) throws IOException {
    for (String line : stack) {
      Excerpt excerpt = sources.excerpt(Frame.of(line), CONTEXT);
      if (excerpt != null) {
        if (!line.equals(stack.get(0))) {
          html.element("p", "The source of that line was not found. This is a caller:");
        }
        source(excerpt);
        return;
      }
    }
  }

  void source(Excerpt excerpt) throws IOException {
    html.markup("<figure class=\"source\">\n");
    html.element("figcaption", excerpt.path());
    html.markup("<pre>");
    for (int i = 0; i < excerpt.lines().size(); i++) {
      int number = excerpt.first() + i;
      String line = String.format(Locale.ROOT, "%5d  %s", number, excerpt.lines().get(i));
      String element = number == excerpt.line() ? "mark" : "span";
      html.markup("<" + element + ">").text(line).markup("</" + element + ">\n");
    }
    html.markup("</pre>\n</figure>\n");
  }

  private void order(Finding f, boolean open) throws IOException {
    html.markup("<details class=\"order\"" + (open ? " open" : "") + ">\n");
    html.markup("<summary>Why nothing ordered them</summary>\n<div class=\"body\">\n");
    OrderPicture.write(f, html);
    html.markup("<ul>\n");
    for (String line : Explanation.details(f)) {
      html.element("li", line + ".");
    }
    html.markup("</ul>\n</div>\n</details>\n");
  }
}
