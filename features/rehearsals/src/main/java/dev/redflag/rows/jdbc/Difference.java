package dev.redflag.rows.jdbc;

import dev.redflag.analysis.finding.RowPattern;
import dev.redflag.text.Plural;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How the overlapping calls have left one table, unlike the calls in turn. Two differences are
 * equal if the executions have repeated them exactly, which excludes keys, clocks and random
 * values.
 *
 * @param column empty if the number of rows differs, or only the outcome of the calls
 * @param before the values that the calls have replaced, or the number of rows
 * @param once what one call alone leaves
 * @param duplicates the values that only the overlapping calls give to several rows
 */
record Difference(
    Table table,
    RowPattern pattern,
    String column,
    List<String> before,
    List<String> once,
    List<String> inTurn,
    List<String> overlapping,
    List<String> duplicates,
    boolean isNumeric) {
  private static final int SHOWN_VALUES = 3;

  /** Compares two executions. The tables must be as they were before both. */
  static List<Difference> between(Execution overlap, Execution inTurn) throws SQLException {
    if (overlap.evidence.failsMoreThan(inTurn.evidence)) {
      return List.of();
    }
    boolean metCondition = overlap.evidence.missesMoreThan(inTurn.evidence);
    boolean onlyOverlapSucceeds =
        overlap.first.outcome.equals(inTurn.first.outcome)
            && !inTurn.second.outcome.equals(inTurn.first.outcome);
    List<Difference> differences = new ArrayList<>();
    for (Table table : overlap.written()) {
      // A call that was refused makes other writes than the one that was not.
      Set<Caller.Write> ofBoth = new HashSet<>(overlap.first.written.getOrDefault(table, Set.of()));
      ofBoth.retainAll(overlap.second.written.getOrDefault(table, Set.of()));
      TableImage.Change unchanged = table.image().unchanged;
      Changes changes =
          new Changes(
              table,
              inTurn.afterOne.getOrDefault(table, unchanged),
              inTurn.afterBoth.getOrDefault(table, unchanged),
              overlap.afterBoth.getOrDefault(table, unchanged));
      boolean bothInserted = ofBoth.stream().anyMatch(Caller.Write::inserts);
      if (bothInserted && changes.overlapping.rows() > changes.inTurn.rows()) {
        differences.add(changes.ofRows(RowPattern.EXTRA_ROW));
      } else if (!ofBoth.isEmpty() && !metCondition) {
        differences.addAll(overlap.loan.inspect(table.database(), changes::ofValues));
        if (onlyOverlapSucceeds) {
          differences.add(changes.ofRows(RowPattern.BOTH_SUCCEED));
        }
      }
    }
    return List.copyOf(differences);
  }

  /** What one call, and each execution, has done to a table. */
  private record Changes(
      Table table,
      TableImage.Change once,
      TableImage.Change inTurn,
      TableImage.Change overlapping) {

    Difference ofRows(RowPattern pattern) {
      return new Difference(
          table,
          pattern,
          "",
          rowsOf(table.image().unchanged),
          rowsOf(once),
          rowsOf(inTurn),
          rowsOf(overlapping),
          List.of(),
          true);
    }

    private static List<String> rowsOf(TableImage.Change change) {
      return List.of(Integer.toString(change.rows()));
    }

    List<Difference> ofValues() throws SQLException {
      if (overlapping.rows() != inTurn.rows()) {
        return List.of(ofRows(RowPattern.LOST_UPDATE));
      }
      table.image().readRemovedRows(List.of(once, inTurn, overlapping));
      return IntStream.range(0, table.image().columns.size())
          .mapToObj(this::ofColumn)
          .filter(Objects::nonNull)
          .toList();
    }

    private @Nullable Difference ofColumn(int index) {
      TableImage image = table.image();
      Map<String, Integer> ofOne = image.effectOf(once, index);
      Map<String, Integer> ofTurns = image.effectOf(inTurn, index);
      Map<String, Integer> ofOverlap = image.effectOf(overlapping, index);
      List<String> duplicates =
          overlapping.rows() > image.unchanged.rows()
              ? duplicatesIn(index, ofOverlap, ofTurns)
              : List.of();
      List<String> replaced = valuesOf(ofOne, -1);
      RowPattern pattern;
      if (!duplicates.isEmpty()) {
        pattern = RowPattern.DUPLICATE_VALUE;
      } else if (ofOverlap.equals(ofTurns)
          || (overlapping.removed().isEmpty() && inTurn.removed().isEmpty())) {
        return null; // New rows may rightly have new values, such as keys.
      } else {
        pattern = ofTurns.equals(ofOne) ? RowPattern.REPEATED_UPDATE : RowPattern.LOST_UPDATE;
      }
      TableImage.Column column = image.columns.get(index);
      return new Difference(
          table,
          pattern,
          column.name(),
          replaced,
          valuesOf(ofOne, 1),
          valuesOf(ofTurns, 1),
          valuesOf(ofOverlap, 1),
          duplicates,
          column.isNumeric());
    }

    private List<String> duplicatesIn(
        int column, Map<String, Integer> ofOverlap, Map<String, Integer> ofTurns) {
      Set<String> seen = new HashSet<>();
      return overlapping.added().stream()
          .map(row -> row.get(column))
          .filter(value -> !seen.add(value))
          .filter(
              value ->
                  ofOverlap.getOrDefault(value, 0) > Math.max(0, ofTurns.getOrDefault(value, 0)))
          .distinct()
          .sorted()
          .toList();
    }
  }

  /**
   * Returns the values that an effect adds, or removes if the sign is negative, with repetitions.
   */
  private static List<String> valuesOf(Map<String, Integer> effect, int sign) {
    return effect.entrySet().stream()
        .flatMap(
            value ->
                Collections.nCopies(Math.max(0, sign * value.getValue()), value.getKey()).stream())
        .toList();
  }

  /**
   * Returns true if the call that ended first in an overlap has left other values than the first
   * call in turn. Both have read the same rows, so these values have another source.
   */
  boolean dependsOnMemory(Execution overlap) throws SQLException {
    TableImage.Change alone = overlap.afterOne.get(table);
    if (alone == null || column.isEmpty()) {
      return alone != null && !Changes.rowsOf(alone).equals(once);
    }
    TableImage image = table.image();
    int index = image.columns.stream().map(TableImage.Column::name).toList().indexOf(column);
    return overlap.loan.inspect(
        table.database(),
        () -> {
          image.readRemovedRows(List.of(alone));
          return !valuesOf(image.effectOf(alone, index), 1).equals(once);
        });
  }

  /** Returns the sentences that compare the two executions. */
  String describe(boolean withValues) {
    if (pattern == RowPattern.BOTH_SUCCEED) {
      return "Both overlapping calls succeed, and leave the same data as two calls in turn.";
    } else if (column.isEmpty()) {
      return "The table had %s. Two calls in turn leave %s, and the overlapping calls leave %s."
          .formatted(
              Plural.of(Long.parseLong(before.get(0)), "row"), inTurn.get(0), overlapping.get(0));
    } else if (!withValues) {
      return "The overlapping calls leave other values in the column "
          + column
          + " than two calls in turn.";
    } else if (before.isEmpty()) {
      return "In the column %s, two calls in turn add %s, and the overlapping calls add %s."
          .formatted(column, listOf(inTurn), listOf(overlapping));
    }
    return "The column %s was %s. Two calls in turn leave %s, and the overlapping calls leave %s."
        .formatted(column, listOf(before), listOf(inTurn), listOf(overlapping));
  }

  private String listOf(List<String> values) {
    String shown =
        values.stream()
            .limit(SHOWN_VALUES)
            .map(value -> isNumeric ? value : "'" + SqlCommand.shorten(value, 60) + "'")
            .collect(Collectors.joining(" and "));
    return values.isEmpty()
        ? "it unchanged"
        : shown + (values.size() > SHOWN_VALUES ? " and more" : "");
  }
}
