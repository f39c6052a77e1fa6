package dev.redflag.agent.mode.rows.jdbc;

import dev.redflag.analysis.rows.RowPattern;
import dev.redflag.text.Plural;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How the overlapping calls have left one table, unlike the calls in turn. Two differences are
 * equal if the executions have repeated them exactly, which excludes keys, clocks and random
 * values.
 *
 * @param column empty if the number of rows differs, or only the outcome of the calls
 * @param before the values that the calls have replaced, or the number of rows
 */
record Difference(
    Table table,
    RowPattern pattern,
    String column,
    List<String> before,
    List<String> inTurn,
    List<String> overlapping,
    boolean isNumeric) {
  private static final int SHOWN_VALUES = 3;

  /** Compares two executions. The tables must be as they were before both. */
  static List<Difference> between(Execution overlap, Execution inTurn) throws SQLException {
    Set<Table> tables = overlap.written();
    tables.addAll(inTurn.written());
    // A write that finds no row only in the overlap is a version check or a conditional update.
    boolean metCondition =
        overlap.misses.entrySet().stream()
            .anyMatch(miss -> miss.getValue() > inTurn.misses.getOrDefault(miss.getKey(), 0));
    List<Difference> differences = new ArrayList<>();
    for (Table table : tables) {
      TableImage before = overlap.read(table);
      Images images =
          new Images(
              table,
              before,
              inTurn.afterFirst.getOrDefault(table, before),
              inTurn.afterBoth.getOrDefault(table, before),
              overlap.afterBoth.getOrDefault(table, before));
      boolean bothInserted =
          overlap.first.inserted.contains(table) && overlap.second.inserted.contains(table);
      if (bothInserted && images.overlapping.rows() > images.inTurn.rows()) {
        differences.add(images.ofRows(RowPattern.EXTRA_ROW));
      } else if (!metCondition) {
        differences.addAll(images.ofValues());
      }
    }
    boolean onlyOverlapSucceeds =
        overlap.first.outcome.equals(inTurn.first.outcome)
            && overlap.second.outcome.equals(inTurn.first.outcome)
            && !inTurn.second.outcome.equals(inTurn.first.outcome);
    if (onlyOverlapSucceeds && !metCondition) {
      overlap.first.written.stream()
          .filter(overlap.second.written::contains)
          .limit(1)
          .map(
              table ->
                  new Difference(
                      table, RowPattern.BOTH_SUCCEED, "", List.of(), List.of(), List.of(), false))
          .forEach(differences::add);
    }
    return differences;
  }

  /** One table before any call, after one call, and after each execution. */
  private record Images(
      Table table, TableImage before, TableImage once, TableImage inTurn, TableImage overlapping) {

    Difference ofRows(RowPattern pattern) {
      return new Difference(
          table, pattern, "", rowsOf(before), rowsOf(inTurn), rowsOf(overlapping), true);
    }

    private static List<String> rowsOf(TableImage image) {
      return List.of(Integer.toString(image.rows()));
    }

    List<Difference> ofValues() {
      if (overlapping.rows() != inTurn.rows()) {
        return List.of(ofRows(RowPattern.LOST_UPDATE));
      }
      List<Difference> differences = new ArrayList<>();
      for (String column : before.columns().keySet()) {
        RowPattern pattern = overlapping.agreesWith(inTurn, column) ? null : patternOf(column);
        if (pattern != null) {
          differences.add(
              new Difference(
                  table,
                  pattern,
                  column,
                  before.valuesNotIn(once, column),
                  inTurn.valuesNotIn(before, column),
                  overlapping.valuesNotIn(before, column),
                  before.numeric().contains(column)));
        }
      }
      return differences;
    }

    /** Returns null for a column that has a new value after every call, such as a key. */
    private @Nullable RowPattern patternOf(String column) {
      if (overlapping.rows() > before.rows()) {
        long distinct = Set.copyOf(overlapping.valuesNotIn(before, column)).size();
        return distinct < Set.copyOf(inTurn.valuesNotIn(before, column)).size()
            ? RowPattern.DUPLICATE_VALUE
            : null;
      } else if (overlapping.agreesWith(once, column)) {
        return RowPattern.LOST_UPDATE;
      }
      return inTurn.agreesWith(once, column) ? RowPattern.REPEATED_UPDATE : null;
    }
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
            .map(value -> isNumeric ? value : "'" + Command.shorten(value, 60) + "'")
            .collect(Collectors.joining(" and "));
    return values.isEmpty()
        ? "it unchanged"
        : shown + (values.size() > SHOWN_VALUES ? " and more" : "");
  }
}
