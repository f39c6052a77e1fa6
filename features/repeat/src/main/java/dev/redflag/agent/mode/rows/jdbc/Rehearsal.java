package dev.redflag.agent.mode.rows.jdbc;

import dev.redflag.analysis.rows.RowPattern;
import dev.redflag.analysis.rows.RowRace;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares overlapping calls of one method with calls in turn. */
public final class Rehearsal {
  private static final int MAX_PAUSE_POINTS = 3;
  private static final int MAX_STEPS = 24;

  /** The tables in which Hibernate Envers records each change. */
  private static final Pattern AUDIT_TABLE = Pattern.compile(".*_aud|revinfo");

  /** How far a rehearsal has come. */
  public enum Extent {
    /** The call threw before it had committed a write. */
    THREW,
    /** The call returned without committing a write. */
    READ_ONLY,
    /** The rehearsal could not go on; see {@link Loan#stopReason}. */
    STOPPED,
    COMPLETE
  }

  /**
   * A race on one table.
   *
   * @param doubt why it is only suspected, as a clause; null if the database allows the execution
   * @param isBeforeCommit whether a lock of the program was released before the commit
   */
  public record Race(
      String table,
      RowPattern pattern,
      String difference,
      List<RowRace.Step> steps,
      @Nullable String doubt,
      boolean isBeforeCommit) {}

  /** What a rehearsal has shown. */
  public record Result(Extent extent, List<Race> races) {}

  private final Loan loan;
  private final Execution.Subject subject;
  private @Nullable Execution inTurn;

  private Rehearsal(Loan loan, Execution.Subject subject) {
    this.loan = loan;
    this.subject = subject;
  }

  /** Rehearses a method. The caller must end the loan afterwards. */
  public static Result run(Loan loan, Execution.Subject subject) {
    try {
      return new Rehearsal(loan, subject).search();
    } catch (SQLException e) {
      loan.stop(
          "the database refused a savepoint or a query (" + e.getClass().getSimpleName() + ")");
      return new Result(Extent.STOPPED, List.of());
    }
  }

  private Result search() throws SQLException {
    Execution overlap = Execution.overlapping(loan, subject, 0);
    if (overlap.written().isEmpty()) {
      return new Result(
          overlap.first.outcome.succeeded() ? Extent.READ_ONLY : Extent.THREW, List.of());
    }
    int points = Math.min(overlap.pausePoints(), MAX_PAUSE_POINTS);
    List<Race> races = racesOf(overlap, 0);
    for (int point = 1; point < points && races.isEmpty(); point++) {
      races = racesOf(Execution.overlapping(loan, subject, point), point);
    }
    return new Result(Extent.COMPLETE, races);
  }

  private List<Race> racesOf(Execution overlap, int pausePoint) throws SQLException {
    if (!overlap.mayDiffer()) {
      return List.of();
    }
    Execution serial = inTurn == null ? Execution.inTurn(loan, subject) : inTurn;
    inTurn = serial;
    List<Difference> differences = new ArrayList<>(differences(overlap, serial));
    if (!differences.isEmpty()) {
      // What the program keeps in memory, or takes from a clock, is different the second time.
      Execution again = Execution.overlapping(loan, subject, pausePoint);
      differences.retainAll(
          again.mayDiffer() ? differences(again, Execution.inTurn(loan, subject)) : List.of());
    }
    return mostTelling(differences).stream().map(one -> raceOf(one, overlap, serial)).toList();
  }

  private static List<Difference> differences(Execution overlap, Execution serial)
      throws SQLException {
    return (serial.first.outcome.succeeded() && !serial.first.written.isEmpty())
        ? Difference.between(overlap, serial)
        : List.of();
  }

  /** Keeps one difference per table, and drops those that only follow from another. */
  private static Collection<Difference> mostTelling(List<Difference> differences) {
    List<Difference> ofData =
        differences.stream()
            .filter(one -> !AUDIT_TABLE.matcher(one.table().name()).matches())
            .toList();
    boolean hasExtraRow = ofData.stream().anyMatch(one -> one.pattern() == RowPattern.EXTRA_ROW);
    Map<Table, Difference> byTable = new LinkedHashMap<>();
    for (Difference one :
        ofData.stream().sorted(Comparator.comparing(Difference::pattern)).toList()) {
      boolean follows =
          switch (one.pattern()) {
            case EXTRA_ROW, LOST_UPDATE -> false;
            case REPEATED_UPDATE -> hasExtraRow;
            case DUPLICATE_VALUE, BOTH_SUCCEED -> !byTable.isEmpty();
          };
      if (!follows) {
        byTable.putIfAbsent(one.table(), one);
      }
    }
    return byTable.values();
  }

  private Race raceOf(Difference difference, Execution overlap, Execution serial) {
    CallOutcome second = serial.second.outcome;
    return new Race(
        difference.table().name(),
        difference.pattern(),
        difference.describe(subject.showsValues())
            + (second.equals(serial.first.outcome)
                ? ""
                : " In turn, the second call " + second.text() + "."),
        stepsOf(overlap, difference.table()),
        doubtAbout(difference, overlap),
        overlap.hasReadBeforeCommit);
  }

  private static @Nullable String doubtAbout(Difference difference, Execution overlap) {
    if (difference.pattern() == RowPattern.BOTH_SUCCEED) {
      return "the data is the same, and a second success may be harmless";
    } else if (difference.pattern() == RowPattern.DUPLICATE_VALUE && !difference.isNumeric()) {
      return "equal values in two new rows may be harmless";
    }
    return overlap.hasLeftSnapshot
        ? "a call has read rows that its isolation level would have hidden, and has written afterwards"
        : null;
  }

  /**
   * A long execution is shown without the queries of other tables, and then without repetitions.
   */
  private static List<RowRace.Step> stepsOf(Execution overlap, Table table) {
    List<RowRace.Step> all = overlap.log.stream().map(Execution.Logged::step).toList();
    return all.size() <= MAX_STEPS
        ? all
        : overlap.log.stream()
            .filter(logged -> logged.query().isEmpty() || Sql.of(logged.query()).mentions(table))
            .map(Execution.Logged::step)
            .distinct()
            .limit(2L * MAX_STEPS)
            .toList();
  }
}
