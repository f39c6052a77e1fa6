package dev.redflag.fleet.store;

import dev.redflag.fleet.RunReport;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The statements for findings, each of which is stored as a JSON report. */
@NullMarked
final class FindingTable {
  private final Sql sql;

  FindingTable(Sql sql) {
    this.sql = sql;
  }

  /** Adds the findings of a run, and counts the run for those that are known already. */
  void add(RunReport report) throws SQLException {
    for (Map.Entry<String, String> finding : new TreeMap<>(report.findings()).entrySet()) {
      sql.update(
          "insert into finding (program, version, finding, content, first_seen, last_seen, runs)"
              + " values (?, ?, ?, ?, ?, ?, 1) on conflict (program, version, finding) do update"
              + " set last_seen = excluded.last_seen, runs = finding.runs + 1",
          report.program(),
          report.version(),
          finding.getKey(),
          finding.getValue(),
          report.ended(),
          report.ended());
    }
  }

  /** Returns the findings of a program, or of all programs if it is null. */
  List<String> contents(@Nullable String program) throws SQLException {
    String order = " order by program, version, finding";
    List<String[]> rows =
        program == null
            ? sql.texts("select content from finding" + order)
            : sql.texts("select content from finding where program = ?" + order, program);
    return rows.stream().map(row -> row[0]).toList();
  }
}
