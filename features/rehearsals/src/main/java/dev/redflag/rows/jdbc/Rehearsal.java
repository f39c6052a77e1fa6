package dev.redflag.rows.jdbc;

import dev.redflag.rows.jdbc.PausePoints.Place;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compares overlapping calls of one method with calls in turn. */
public final class Rehearsal {
  private static final int MAX_PAUSE_POINTS = 4;
  private static final Place FIRST = Place.beforeLock(0);
  private static final String DEPENDS_ON_MEMORY =
      "a later call acts differently on the same rows, so it depends on the program's memory";

  /** How far a rehearsal has come. */
  public enum Extent {
    /** The call threw before it had committed a write. */
    THREW,
    /** The call returned without committing a write. */
    READ_ONLY,
    /** The rehearsal could not go on; see {@link Loan#stopReason}. */
    STOPPED,
    /** No race was found, but a part of the call could not be compared. */
    PARTIAL,
    /** The call has written, but had no check at which another call could overtake it. */
    WITHOUT_CHECK,
    COMPLETE
  }

  /**
   * What a rehearsal has shown.
   *
   * @param reason why it is not complete, as a clause; empty if it is
   * @param inserted the tables that got rows, and whether the keys from their counters stay used
   */
  public record Result(
      Extent extent, List<Race> races, String reason, Map<String, Boolean> inserted) {}

  private final Loan loan;
  private final Execution.Subject subject;
  private final Map<String, Boolean> inserted = new HashMap<>();
  private @Nullable Execution inTurn;
  private @Nullable String gap;

  private Rehearsal(Loan loan, Execution.Subject subject) {
    this.loan = loan;
    this.subject = subject;
  }

  /** Rehearses a method. The caller must end the loan afterwards. */
  public static Result run(Loan loan, Execution.Subject subject) {
    Rehearsal rehearsal = new Rehearsal(loan, subject);
    try {
      return rehearsal.search();
    } catch (SQLException e) {
      loan.stop(
          "the database refused a savepoint or a query (" + e.getClass().getSimpleName() + ")");
      return rehearsal.withoutRace(Extent.STOPPED, String.valueOf(loan.stopReason()));
    }
  }

  private Result withoutRace(Extent extent, String reason) {
    return new Result(extent, List.of(), reason, inserted);
  }

  private Result search() throws SQLException {
    Execution overlap = firstOverlap();
    boolean succeeded = overlap.first.outcome.succeeded() || overlap.second.outcome.succeeded();
    if (overlap.written().isEmpty() || !succeeded) {
      String reason =
          succeeded
              ? "its rehearsed call changes no row"
              : "its rehearsed call " + overlap.first.outcome.text();
      if (loan.hasRefusedTask) {
        reason = "it uses the database in another thread";
      }
      return gap == null
          ? withoutRace(succeeded ? Extent.READ_ONLY : Extent.THREW, reason)
          : withoutRace(Extent.PARTIAL, gap);
    }
    if (gap == null && !overlap.first.pausePoints.hasPaused()) {
      return withoutRace(
          Extent.WITHOUT_CHECK,
          "it reads nothing before it writes or locks, which leaves no overlap to compare");
    }
    List<Race> races = racesOf(overlap, FIRST);
    // A version check or a constraint may have ended the overtaken call before its later
    // transactions. The call that has overtaken it shows them.
    BitSet points = new BitSet();
    points.or(overlap.second.pausePoints.betweenTransactions);
    int point = 0;
    for (int tried = 1; races.stream().noneMatch(Race::isSerious); tried++) {
      points.set(0, overlap.first.pausePoints.count());
      point = points.nextSetBit(point + 1);
      if (point < 0) {
        break;
      } else if (tried == MAX_PAUSE_POINTS) {
        gap = "it has more than " + tried + " checks that a write follows";
        break;
      }
      overlap = overlap(Place.beforeLock(point), false);
      List<Race> found = racesOf(overlap, Place.beforeLock(point));
      races = (races.isEmpty() || found.stream().anyMatch(Race::isSerious)) ? found : races;
    }

    return (races.isEmpty() && gap != null)
        ? withoutRace(Extent.PARTIAL, gap)
        : new Result(Extent.COMPLETE, races, "", inserted);
  }

  private Execution firstOverlap() throws SQLException {
    Execution overlap = overlap(FIRST, false);
    if (!overlap.hasSharedRandomKey()) {
      return overlap;
    }
    subject.setRenewsKeys(true);
    Execution renewed = overlap(FIRST, false);
    boolean acceptsKeys = renewed.first.outcome.succeeded() || renewed.second.outcome.succeeded();
    subject.setRenewsKeys(acceptsKeys);
    return acceptsKeys ? renewed : overlap;
  }

  private Execution overlap(Place pausePoint, boolean isRepetition) throws SQLException {
    Execution overlap = Execution.overlapping(loan, subject, pausePoint, isRepetition);
    gap = gap == null ? overlap.evidence.gap() : gap;
    for (Caller caller : List.of(overlap.first, overlap.second)) {
      caller.written.forEach(
          (table, writes) -> {
            if (writes.stream().anyMatch(Caller.Write::inserts)) {
              inserted.put(table.name(), table.database().tables.losesKeys(table));
            }
          });
    }
    return overlap;
  }

  private List<Race> racesOf(Execution overlap, Place pausePoint) throws SQLException {
    if (!overlap.mayDiffer()) {
      Place earlier = overlap.first.pausePoints.alternative();
      return earlier == null ? List.of() : racesOf(overlap(earlier, false), earlier);
    }
    Execution serial = inTurn == null ? Execution.inTurn(loan, subject) : inTurn;
    inTurn = serial;
    if (pausePoint.equals(FIRST) && skipsCheck(serial, overlap)) {
      loan.dependsOnCache = true;
      gap = DEPENDS_ON_MEMORY;
    }
    if (!startsAlike(serial)) {
      gap = DEPENDS_ON_MEMORY;
      return List.of();
    }
    List<Difference> differences = new ArrayList<>(Difference.between(overlap, serial));
    if (differences.isEmpty()) {
      return List.of();
    }
    // What the program keeps in memory, or takes from a clock, is different the second time. The
    // order is reversed, so that a value with a short cycle is different too.
    Execution serialAgain = Execution.inTurn(loan, subject);
    Execution again = overlap(pausePoint, true);
    differences.retainAll(
        (again.mayDiffer() && startsAlike(serialAgain))
            ? Difference.between(again, serialAgain)
            : List.of());
    return new RowRaces(overlap, again, serial, subject.showsValues()).of(differences);
  }

  /** Returns true if a later call no longer reads a table that the first one read and wrote. */
  private static boolean skipsCheck(Execution later, Execution first) {
    return first.written().stream()
        .anyMatch(table -> first.hasChecked(table) && !later.hasChecked(table));
  }

  private static boolean startsAlike(Execution serial) {
    return serial.first.outcome.succeeded() && !serial.first.written.isEmpty();
  }
}
