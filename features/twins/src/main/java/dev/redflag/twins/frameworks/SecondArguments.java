package dev.redflag.twins.frameworks;

import dev.redflag.agent.tests.Labels;
import dev.redflag.instrument.roles.SharedByDesign.Intent;
import dev.redflag.twins.round.Rounds;
import dev.redflag.twins.shared.CodeRoles;
import dev.redflag.twins.shared.Hidden;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the second twin its own arguments of a parameterized test, by asking their source again. An
 * object that the source does not create, such as a singleton, thus stays shared. The hooks are on,
 * because the source is code of the test.
 */
final class SecondArguments {
  /** The rows that a source has given the second time. */
  private record Rows(Object source, List<?> all) {}

  private final Rounds rounds;
  private final CodeRoles roles;

  /** The rows belong to the thread that has created them, so parallel tests share none. */
  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance per framework.
  private final ThreadLocal<@Nullable Rows> latest = new ThreadLocal<>();

  SecondArguments(Rounds rounds) {
    this.rounds = rounds;
    this.roles = rounds.roles();
  }

  /**
   * Returns the second twin's row, or null if the twins are to share the arguments.
   *
   * @param index that of the first twin's row; if it is negative, only one row may be like it
   * @param source stands for the source, which is asked once
   * @param values returns the arguments in a row
   */
  @Nullable Object rowLike(
      Object @Nullable [] first,
      int index,
      Object source,
      Callable<List<?>> ask,
      Function<Object, Object @Nullable []> values) {
    if (first == null || !Hidden.get(() -> needCopies(first), false)) {
      return null;
    }
    Rows rows = latest.get();
    if (rows == null || !rows.source.equals(source)) {
      rows = new Rows(source, tryAsk(ask));
      latest.set(rows);
    }
    // A source may have another order each time.
    String label = Labels.ofArguments(first);
    List<?> alike =
        rows.all.stream()
            .skip(Math.max(0, index))
            .limit(index < 0 ? Long.MAX_VALUE : 1)
            .filter(row -> row != null && label.equals(Labels.ofArguments(values.apply(row))))
            .toList();
    if (alike.size() == 1) {
      return alike.get(0);
    }
    Hidden.run(() -> rounds.shareArguments(Stream.of(first).filter(this::isOfMain).toList()));
    return null;
  }

  private boolean isOfMain(@Nullable Object argument) {
    return argument != null && roles.isMain(argument.getClass().getName());
  }

  private static List<?> tryAsk(Callable<List<?>> ask) {
    try {
      return ask.call();
    } catch (Exception | LinkageError | AssertionError e) {
      return List.of(); // The source can be read only once.
    }
  }

  /** Forgets the rows, because their tests have ended. */
  void clear() {
    latest.remove();
  }

  /** Returns the rows in the result of a method of JUnit 4 or TestNG that provides arguments. */
  static List<?> rowsOf(@Nullable Object result) {
    List<Object> rows = new ArrayList<>();
    if (result instanceof Object[] array) {
      rows.addAll(Arrays.asList(array));
    } else if (result instanceof Collection<?> all) {
      rows.addAll(all);
    }
    rows.replaceAll(row -> row instanceof Object[] ? row : new Object[] {row});
    return rows;
  }

  /** An instance that is meant to be shared stays with both twins, so that its races count. */
  private boolean needCopies(Object[] arguments) {
    List<Object> objects =
        Stream.of(arguments).filter(each -> each != null && !isConstant(each)).toList();
    return !objects.isEmpty()
        && objects.stream().allMatch(each -> roles.intentOf(each) == Intent.NONE);
  }

  private static boolean isConstant(Object value) {
    return value instanceof Enum
        || value instanceof Class
        || (value instanceof Comparable
            && !(value instanceof Appendable)
            && value.getClass().getPackageName().matches("java\\.(lang|math|time)"));
  }
}
