package dev.redflag.rows.jdbc;

import dev.redflag.analysis.finding.RowPattern;
import dev.redflag.analysis.finding.RowRace;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Groups the differences that two executions have repeated into one race per cause.
 *
 * @param again the repetition of the overlap
 */
record RowRaces(Execution overlap, Execution again, Execution serial, boolean showsValues) {
  private static final int MAX_STEPS = 24;

  /** The tables in which Hibernate Envers records each change. */
  private static final Pattern AUDIT_TABLE = Pattern.compile(".*_aud|revinfo");

  private static final String OR_LOCK =
      ", or read the row with SELECT ... FOR UPDATE or a pessimistic lock, inside the transaction";

  /**
   * A difference, why it is only suspected, and whether the first call's check has read its table.
   */
  private record Rated(Difference difference, @Nullable String doubt, boolean isChecked) {
    Table table() {
      return difference.table();
    }

    boolean is(RowPattern pattern) {
      return difference.pattern() == pattern;
    }

    /** Reading a new row back after the insert does not count, because it decides nothing. */
    boolean isInUnreadTable() {
      return !isChecked && (is(RowPattern.EXTRA_ROW) || is(RowPattern.DUPLICATE_VALUE));
    }

    boolean isCertain() {
      return doubt == null;
    }
  }

  List<Race> of(List<Difference> differences) throws SQLException {
    List<Rated> rated = new ArrayList<>();
    for (Difference one : differences) {
      if (!AUDIT_TABLE.matcher(one.table().name()).matches()) {
        rated.add(new Rated(one, doubtAbout(one), checksOf(one.table()).findAny().isPresent()));
      }
    }
    // Stored baselines name the table with the first pattern, whichever table the check has read.
    List<Rated> byPattern =
        rated.stream().sorted(Comparator.comparing(one -> one.difference.pattern())).toList();
    // A join names the table that it is about before those that belong to it.
    // A table behind a view has the index -1, and so comes last.
    List<String> read =
        overlap.checks.stream()
            .flatMap(check -> Catalog.wordsOf(check.command().sql().bare()).stream())
            .distinct()
            .toList();
    rated.sort(
        Comparator.comparing((Rated one) -> !one.isCertain())
            .thenComparing(one -> !one.isChecked)
            .thenComparing(one -> one.difference.pattern())
            .thenComparing(one -> read.indexOf(one.table().name()), Integer::compareUnsigned));
    Map<Table, Rated> byTable = new LinkedHashMap<>();
    rated.forEach(one -> byTable.putIfAbsent(one.table(), one));

    // One check explains all extra rows and repeated writes. Each lost update needs its own repair.
    List<Rated> causes = new ArrayList<>();
    List<Rated> consequences = new ArrayList<>();
    for (Rated one : byTable.values()) {
      if (causes.isEmpty()
          || (one.is(RowPattern.LOST_UPDATE)
              && one.isChecked
              && one.isCertain()
              && causes.get(0).is(RowPattern.LOST_UPDATE))) {
        causes.add(one);
      } else if (!one.is(RowPattern.BOTH_SUCCEED)) {
        consequences.add(one);
      }
    }
    List<Race> races = new ArrayList<>();
    for (Rated cause : causes) {
      boolean hasOwnId = cause.is(RowPattern.EXTRA_ROW) || cause.is(RowPattern.LOST_UPDATE);
      races.add(
          raceOf(
              cause,
              races.isEmpty() ? consequences : List.of(),
              (hasOwnId ? cause : byPattern.get(0)).table()));
    }
    return races;
  }

  private Stream<SqlCommand> checksOf(Table table) {
    return overlap.checks.stream()
        .filter(check -> check.reach().mentions(table))
        .map(Execution.Check::command);
  }

  private @Nullable String doubtAbout(Difference difference) throws SQLException {
    RowPattern pattern = difference.pattern();
    if (pattern == RowPattern.BOTH_SUCCEED) {
      return "the data is the same, and a second success may be harmless";
    } else if (pattern == RowPattern.DUPLICATE_VALUE
        && !difference.isNumeric()
        && !wasLookedFor(difference)) {
      return "equal values in two new rows may be harmless";
    } else if (difference.dependsOnMemory(again)) {
      return "two calls that read the same rows write different values, which may come from the program's memory";
    }
    return (pattern != RowPattern.EXTRA_ROW && overlap.evidence.lacksCount)
        ? "the driver does not show whether each write has found its row"
        : null;
  }

  /** Returns true if a check has searched a table for a value that two of its new rows have. */
  private boolean wasLookedFor(Difference difference) {
    for (String value : difference.duplicates()) {
      boolean isFlag = value.matches("(?i)t|f|true|false");
      String column = "(?is).*\\bwhere\\b.*\\b" + Pattern.quote(difference.column()) + "\\b.*";
      if (checksOf(difference.table())
          .anyMatch(
              check -> check.sql().bare().matches(column) && (isFlag || check.hasString(value)))) {
        return true;
      }
    }
    return false;
  }

  private Race raceOf(Rated cause, List<Rated> consequences, Table idTable) {
    Difference difference = cause.difference;
    CallOutcome second = serial.second.outcome;
    List<Rated> all = Stream.concat(Stream.of(cause), consequences.stream()).toList();
    return new Race(
        cause.table().name(),
        difference.pattern(),
        difference.describe(showsValues)
            + (second.equals(serial.first.outcome)
                ? ""
                : " In turn, the second call " + second.text() + "."),
        stepsOf(cause.table()),
        newRowsOf(cause.table()),
        new RowRace.Cause(
            consequences.stream().map(one -> one.table().name()).toList(),
            idTable.name(),
            all.stream().allMatch(Rated::isInUnreadTable),
            fixOf(cause)),
        cause.doubt == null ? overlap.evidence.doubt() : cause.doubt,
        overlap.hasReadBeforeCommit);
  }

  private List<Map<String, String>> newRowsOf(Table table) {
    TableImage image = table.image();
    return overlap.afterBoth.getOrDefault(table, image.unchanged).added().stream()
        .map(image::byColumn)
        .toList();
  }

  private String fixOf(Rated cause) {
    if (cause.is(RowPattern.DUPLICATE_VALUE) && !cause.difference.isNumeric()) {
      return "add a unique index for the rows that the check looks for, or first lock their parent row"
          + " with SELECT ... FOR UPDATE or a pessimistic lock, inside the transaction";
    }
    return (cause.is(RowPattern.EXTRA_ROW) && !cause.isChecked)
        ? fixOfCheck()
        : cause.difference.pattern().fix();
  }

  /** No constraint fits extra rows in a table that the check has not read. */
  private String fixOfCheck() {
    for (Map.Entry<Table, Set<Caller.Write>> written : overlap.second.written.entrySet()) {
      String table = written.getKey().name();
      if (checksOf(written.getKey()).findAny().isPresent()) {
        for (Caller.Write write : written.getValue()) {
          if (!write.inserts()) {
            return "make the "
                + (write.kind() == Sql.Kind.DELETE ? "delete from " : "update of ")
                + table
                + " conditional: repeat the check in its WHERE clause, and go on only if it has changed a row"
                + OR_LOCK;
          }
        }
      }
    }
    return "lock the row that the check reads, with SELECT ... FOR UPDATE or a pessimistic lock, inside the transaction";
  }

  /**
   * A long execution is shown without the queries of tables that it does not write, and each call
   * with only the first execution of each statement.
   */
  private List<RowRace.Step> stepsOf(Table table) {
    if (overlap.log.size() <= MAX_STEPS) {
      return overlap.log.stream().map(Execution.Logged::step).toList();
    }
    Set<Table> tables = checksOf(table).findAny().isPresent() ? Set.of(table) : overlap.written();
    Set<List<Object>> seen = new HashSet<>();
    int[] shown = new int[3];
    List<RowRace.Step> steps = new ArrayList<>();
    for (Execution.Logged logged : overlap.log) {
      RowRace.Step step = logged.step();
      Reach query = logged.query();
      boolean isCheck = query != null && tables.stream().anyMatch(query::mentions);
      boolean isWanted = isCheck || (query == null && shown[step.call()] < MAX_STEPS);
      if (isWanted && seen.add(List.of(step.call(), step.location(), Sql.of(step.sql()).shape()))) {
        shown[step.call()]++;
        steps.add(step);
      }
    }
    return List.copyOf(steps);
  }
}
