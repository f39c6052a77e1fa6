package dev.redflag.scan;

import dev.redflag.analysis.scan.Change;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.scan.code.ScannedMethod;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the methods of a change that write shared state or rows, and so deserve a test. */
final class ChangedWriters {
  private static final Pattern ROW_WRITE =
      Pattern.compile(
          ".*(Statement|EntityManager|Session|Query|Jdbc\\w+|DSLContext|Repository|Dao|DAO|Mapper|Persistence\\w*)"
              + "\\.(execute(Large)?(Update|Batch)|batchUpdate|save|insert|update|delete|remove|store|persist|merge|upsert)(?!Attribute)\\w*");

  private ChangedWriters() {}

  static List<String> in(CodeWalk walk, Change change) {
    Set<String> writers = new TreeSet<>();
    walk.log.accesses.forEach(
        (variable, manners) ->
            manners.forEach(
                (manner, traces) -> {
                  if (manner.isWrite()
                      && (variable.path().isKnownShared
                          || variable.path().isStatic
                          || manner.isLocked())) {
                    boolean isNew = change.fields().contains(variable.path().last().toString());
                    traces.stream()
                        .filter(trace -> isNew || isChanged(trace.method(), trace.step(), change))
                        .filter(trace -> !trace.method().isInitializer())
                        .forEach(trace -> writers.add(trace.method().toString()));
                  }
                }));
    walk.code.classes().stream()
        .filter(type -> type.isChecked)
        .flatMap(type -> type.methods.values().stream())
        .filter(method -> change.methods().containsKey(method.toString()))
        .filter(
            method ->
                method.steps.stream()
                    .anyMatch(step -> writesRows(step) && isChanged(method, step, change)))
        .forEach(method -> writers.add(method.toString()));
    return List.copyOf(writers);
  }

  private static boolean isChanged(ScannedMethod method, CodeStep step, Change change) {
    return change.contains(method.frame(step));
  }

  private static boolean writesRows(CodeStep step) {
    return step.kind() == CodeStep.Kind.CALL
        && ROW_WRITE.matcher(step.symbol().owner() + '.' + step.symbol().name()).matches();
  }
}
