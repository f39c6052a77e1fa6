package dev.redflag.analysis.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A method whose overlapping calls treat a table differently from its calls in turn.
 *
 * @param method the rehearsed method, as in {@code com.acme.ClubService.enrol}
 * @param difference sentences that compare the two results
 * @param steps the statements of the overlapping calls, in the order of their execution
 * @param notes sentences about the circumstances
 * @param cause how the table relates to the calls' check, and to other tables
 * @param doubt why the race is only suspected, as a clause; null if it is proved
 * @param suppression the id of the suppression that covers it, or {@code baseline}
 */
@NullMarked
public record RowRace(
    String method,
    String table,
    RowPattern pattern,
    String test,
    String difference,
    List<Step> steps,
    List<String> notes,
    Cause cause,
    @Nullable String doubt,
    @Nullable String suppression)
    implements Result {

  /**
   * One statement, commit or rollback.
   *
   * @param call 1 or 2
   * @param location the innermost stack frame of main code
   */
  public record Step(int call, String sql, String location) {
    public Step {
      sql = Printable.wellFormed(sql);
      if (location.indexOf('(') <= 0) {
        throw new IllegalArgumentException("a statement has no valid location");
      }
    }
  }

  /**
   * The check that lets both calls pass.
   *
   * @param otherTables the tables that differ for the same reason
   * @param idTable the table from which the id is derived: the race's own, or one of the others
   * @param isUnread whether the race concerns only new rows, in tables that the check does not read
   * @param fix the repair, as a clause
   */
  public record Cause(List<String> otherTables, String idTable, boolean isUnread, String fix) {
    public Cause {
      otherTables = List.copyOf(otherTables);
    }
  }

  public RowRace {
    difference = Printable.wellFormed(difference);
    steps = List.copyOf(steps);
    notes = List.copyOf(notes);
    if (steps.isEmpty()) {
      throw new IllegalArgumentException("a race on rows has no statement");
    }
  }

  /** Returns an id that depends only on the method and on one of the tables. */
  @Override
  public String id() {
    return FindingId.hash("rows", method, cause.idTable);
  }

  /** Returns the name by which a baseline lists this race. */
  public String name() {
    return method + '@' + table;
  }

  /** Returns the class that declares the method. */
  public String className() {
    return method.substring(0, Math.max(0, method.lastIndexOf('.')));
  }

  public boolean isProved() {
    return doubt == null;
  }

  @Override
  public RowRace withSuppression(@Nullable String other) {
    return new RowRace(method, table, pattern, test, difference, steps, notes, cause, doubt, other);
  }

  @Override
  public <T> T match(
      Function<Finding, T> finding,
      Function<Failure, T> failure,
      Function<RowRace, T> rows,
      Function<Candidate, T> candidate) {
    return rows.apply(this);
  }

  @Override
  public Finding.Confidence confidence() {
    return isProved() ? Finding.Confidence.PROVED : Finding.Confidence.SUSPECTED;
  }

  @Override
  public Weight weight() {
    return isProved() ? Weight.FAILS : Weight.DOUBTFUL;
  }

  @Override
  public String location() {
    // The call may read other tables first, such as its settings.
    Pattern name = Pattern.compile("(?i)\\b" + Pattern.quote(table) + "\\b");
    return steps.stream()
        .filter(step -> name.matcher(step.sql).find())
        .findFirst()
        .orElse(steps.get(0))
        .location;
  }

  @Override
  public List<Lane> lanes() {
    List<Result.Step> numbered = new ArrayList<>();
    for (Step step : steps) {
      numbered.add(
          Result.Step.plain(numbered.size() + 1, "Call " + step.call, step.sql, step.location));
    }
    return Lane.ofInterleaving(numbered);
  }

  @Override
  public String fix() {
    return cause.fix;
  }

  @Override
  public List<String> tests() {
    return List.of(test);
  }

  @Override
  public List<String> namesOf(NameKind kind) {
    return switch (kind) {
      case ROWS -> List.of(name(), method, method + '@' + cause.idTable);
      case METHOD -> List.of(method);
      case CLASS -> List.of(className());
      case FINDING -> List.of(id());
      case ANNOTATION -> List.of(method + "()", className());
      default -> List.of();
    };
  }

  @Override
  public List<BaselineLine> baselineLines() {
    return List.of(new BaselineLine(NameKind.ROWS, name()));
  }
}
