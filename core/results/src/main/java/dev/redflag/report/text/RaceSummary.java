package dev.redflag.report.text;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.ScheduleFindings;
import dev.redflag.analysis.finding.StackClusters;
import dev.redflag.text.Plural;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The end of a build's or a command's output: its races in lines of at most 100 columns. */
@NullMarked
public final class RaceSummary {
  /** Leaves room for the prefix of Maven's log. */
  private static final int WIDTH = 90;

  private RaceSummary() {}

  /** Returns a count such as "4 data races". A race is one variable or shared object. */
  public static String count(List<RaceGroup> groups) {
    return ScheduleFindings.count(groups.stream().map(RaceGroup::lead).toList());
  }

  /** Returns the count, and two lines for each race that is not folded into a cluster. */
  public static String of(List<RaceGroup> groups) {
    return groups.isEmpty() ? "" : "Redflag found " + count(groups) + ":\n" + entries(groups);
  }

  /** Returns two lines for each race that is not folded into a cluster. */
  static String entries(List<RaceGroup> groups) {
    StringBuilder out = new StringBuilder();
    int number = 0;
    for (RaceGroup group : StackClusters.unfolded(groups)) {
      Finding lead = group.asPrinted().lead();
      List<String> tests = lead.context().tests();
      String name = Printable.of(group.name());
      int room = WIDTH - 8;
      out.append("  ").append(++number).append(". ");
      out.append(name.length() <= room ? name : "..." + name.substring(name.length() - room + 3))
          .append('\n');
      String where =
          tests.size() == 1
              ? tests.get(0).replaceFirst("^[^#]*\\.", "")
              : Plural.of(tests.size(), "test");
      out.append(
          wrap(
              "     "
                  + lead.raceClass().key()
                  + (lead.context().inTestCode() ? " in test code" : "")
                  + ", finding "
                  + lead.shortId()
                  + (tests.isEmpty() ? "" : ", " + Printable.of(where))));
    }
    return out.toString();
  }

  /** Breaks long lines at spaces. A word that is longer than a line stays whole. */
  public static String wrap(String text) {
    StringBuilder out = new StringBuilder();
    for (String line : text.lines().toList()) {
      String rest = line;
      while (rest.length() > WIDTH && rest.lastIndexOf(' ', WIDTH) > 8) {
        int space = rest.lastIndexOf(' ', WIDTH);
        out.append(rest, 0, space).append('\n');
        rest = "    " + rest.substring(space);
      }
      out.append(rest).append('\n');
    }
    return out.toString();
  }
}
