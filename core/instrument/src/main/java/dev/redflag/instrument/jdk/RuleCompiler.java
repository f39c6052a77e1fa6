package dev.redflag.instrument.jdk;

import dev.redflag.happensbefore.Row;
import dev.redflag.runtime.jdk.sync.Action;
import dev.redflag.runtime.jdk.sync.Path;
import dev.redflag.runtime.jdk.sync.RuleBuilder;
import dev.redflag.runtime.jdk.sync.Verb;

/** Turns a row into a rule that the hooks run. */
final class RuleCompiler {
  private RuleCompiler() {}

  /** The rule of a row, registered. */
  static WovenRule compile(Row row) {
    RuleBuilder b = new RuleBuilder(row.className(), row.methods().get(0).toString());
    int argument = 0;
    CellRule cell = null;
    for (Action a : row.actions()) {
      argument = Math.max(argument, argumentOf(a));
      if (isOnCell(row, a.verb())) {
        cell = new CellRule(a.verb(), index(a));
      } else {
        Path[] paths = new Path[a.verb().objects()];
        for (int i = 0; i < paths.length; i++) {
          paths[i] = path(row, a, i);
        }
        b.add(a, paths);
      }
    }
    if (row.point() != null) {
      b.atPoint();
    }
    boolean needsEntry = b.needsEntry() || argument > 0;
    boolean needsExit = b.needsExit() || argument > 0;
    return new WovenRule(b.register(), argument, needsEntry, needsExit, row, cell);
  }

  /** Whether the weaver of atomic variables implements a verb. */
  private static boolean isOnCell(Row row, Verb verb) {
    return switch (verb) {
      case READ -> row.point() == null;
      case WRITE, UPDATE, COMPARE, COMPARE_RELEASE, EXCHANGE -> true;
      default -> false;
    };
  }

  private static int argumentOf(Action a) {
    int n = 0;
    for (String object : a.objects()) {
      if (object.startsWith("arg")) {
        n = Math.max(n, object.charAt(3) - '0');
      }
    }
    return n;
  }

  /** The argument that is the index of an atomic array's element, or 0. */
  private static int index(Action a) {
    String object = a.objects().get(0);
    return object.equals("field-of-arg1") ? CellRule.FIELD : object.endsWith("[arg1]") ? 1 : 0;
  }

  private static Path path(Row row, Action a, int i) {
    String[] parts = a.objects().get(i).split("\\.");
    Path.Base base =
        switch (parts[0]) {
          case "this" -> Path.Base.SELF;
          case "result" -> Path.Base.RESULT;
          case "kept" -> Path.Base.KEPT;
          case "global" -> Path.Base.GLOBAL;
          case "thread" -> Path.Base.THREAD;
          case "arg1-or-this" -> Path.Base.ARGUMENT_OR_SELF;
          case "result-or-this" -> Path.Base.RESULT_OR_SELF;
          default -> Path.Base.ARGUMENT;
        };
    String[] fields = new String[parts.length - 1];
    System.arraycopy(parts, 1, fields, 0, fields.length);
    return new Path(base, base == Path.Base.SELF ? row.className() : null, fields);
  }
}
