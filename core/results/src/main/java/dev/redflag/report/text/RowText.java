package dev.redflag.report.text;

import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.analysis.run.Run;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The text about races on database rows. Every method returns complete lines, or nothing. */
@NullMarked
public final class RowText {
  private RowText() {}

  /** Returns the name of a race in one line, without a line break. */
  public static String title(RowRace race) {
    return Printable.of(race.method() + " on the table " + race.table());
  }

  static Description describe(RowRace race) {
    List<String> lines = new ArrayList<>(List.of(race.difference()));
    lines.add("Pattern: " + race.pattern().key() + ", " + race.pattern().sentence() + ".");
    if (race.doubt() != null) {
      lines.add("Only suspected, because " + race.doubt() + ".");
    }
    if (!race.cause().otherTables().isEmpty()) {
      lines.add(
          "Other tables that differ for the same reason: "
              + String.join(", ", race.cause().otherTables())
              + ".");
    }
    if (race.cause().isUnread()) {
      lines.add(
          "Neither call reads this table before it writes. If it is only a log, this suppression ignores it for all methods:");
      lines.add("  Rows *@" + race.table());
    }
    lines.addAll(race.notes());
    lines.addAll(List.of("Fix: " + race.fix() + ".", "Finding: " + race.id()));
    return new Description(
        race,
        race.isProved() ? "WARNING: RACE ON ROWS" : "WARNING: SUSPECTED RACE ON ROWS",
        "race on rows",
        race.method(),
        "Race in " + title(race),
        race.pattern().key(),
        race.difference(),
        List.of("Method: " + race.method(), "Table: " + race.table(), "Test: " + race.test()),
        List.of(Description.Paragraph.of(lines)));
  }

  /** Returns the number of the races, and one line for each. */
  public static String brief(List<RowRace> races) {
    StringBuilder out = new StringBuilder();
    int number = 0;
    for (RowRace race : races) {
      out.append("  " + ++number + ". " + title(race) + ": " + race.pattern().key() + "\n");
    }
    return races.isEmpty() ? "" : "Redflag found " + count(races.size()) + ":\n" + out;
  }

  /** Returns a count such as "2 races on rows", without a line break. */
  public static String count(int races) {
    return Plural.of(races, "race") + " on rows";
  }

  /** Returns the sentences about what was rehearsed, without a line break. */
  public static String summary(Rehearsals rehearsals) {
    StringBuilder out = new StringBuilder();
    out.append("rehearsed " + Plural.of(rehearsals.methods().size(), "writing method") + ".");
    if (!rehearsals.unfinished().isEmpty()) {
      out.append(" Skipped, because they failed after a rehearsal: ");
      out.append(shortNames(rehearsals.unfinished(), "^[^#]*\\.") + ".");
    }
    rehearsals.notRehearsed().stream()
        .collect(Collectors.groupingBy(Remark::reason, TreeMap::new, Collectors.toList()))
        .forEach(
            (reason, methods) ->
                out.append(" Not checked, because " + reason + ": ")
                    .append(shortNames(methods, "^.*\\.(?=[^.]*\\.)") + "."));
    return Printable.of(out.toString());
  }

  private static String shortNames(List<Remark> entries, String packageName) {
    return FirstNames.of(
        entries.stream().map(entry -> entry.name().replaceFirst(packageName, "")).toList());
  }

  /** Returns the console's line about the rehearsals of a run, if it had the option. */
  public static String line(Run run) {
    Rehearsals rehearsals = run.rehearsals();
    return rehearsals == null ? "" : "Redflag: " + summary(rehearsals) + "\n";
  }
}
