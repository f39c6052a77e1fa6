package dev.redflag.deep;

import dev.redflag.repeat.record.TestLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What one step has logged in a JVM that may run several.
 *
 * @param earlierIds the ids of the findings that the JVM had before this pass
 */
record Pass(Set<String> earlierIds, List<TestLog.Line> lines) {
  /** Returns the passes that a JVM has begun, in their order. There is at least one. */
  static List<Pass> split(List<TestLog.Line> lines) {
    List<Pass> passes = new ArrayList<>(List.of(new Pass(Set.of(), new ArrayList<>())));
    for (TestLog.Line line : lines) {
      if (line.kind() == TestLog.Kind.NEXT_PASS) {
        passes.add(new Pass(Set.copyOf(List.of(line.value().split(" ", -1))), new ArrayList<>()));
      } else {
        passes.get(passes.size() - 1).lines.add(line);
      }
    }
    return passes;
  }
}
