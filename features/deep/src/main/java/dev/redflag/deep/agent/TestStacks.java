package dev.redflag.deep.agent;

import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where the threads of the running test are. Callers have the hooks off.
 *
 * @param stacks by thread, its frames outside the JDK, the test framework and the agent; the
 *     framework's thread comes first
 * @param hasOwnLimit whether exploration or the final report has taken over
 */
record TestStacks(Map<Thread, List<StackTraceElement>> stacks, boolean hasOwnLimit) {
  private static final Pattern WITH_OWN_LIMIT =
      Pattern.compile("dev\\.redflag\\.(explore|agent\\.lifecycle)\\..*");

  static TestStacks sample(Thread main) {
    StackTraceElement[] ofMain = main.getStackTrace();
    Map<Thread, List<StackTraceElement>> stacks = new LinkedHashMap<>();
    stacks.put(main, withoutTools(ofMain));
    for (ThreadState state : Threads.all()) {
      Work work = state.history.work;
      // The threads of twins and rehearsed calls, and one in which a timeout runs the test.
      if (work != null
          && work.source() == Work.Source.TEST
          && work.test().whole().isRunningTest()) {
        stacks.computeIfAbsent(state.thread, thread -> withoutTools(thread.getStackTrace()));
      }
    }
    stacks.values().removeIf(List::isEmpty);
    return new TestStacks(
        stacks,
        Stream.of(ofMain)
            .anyMatch(frame -> WITH_OWN_LIMIT.matcher(frame.getClassName()).matches()));
  }

  private static List<StackTraceElement> withoutTools(StackTraceElement[] stack) {
    return Stream.of(stack)
        .filter(
            frame ->
                !Frames.isFramework(frame.getClassName())
                    && !OwnPackages.contains(frame.getClassName()))
        .toList();
  }

  /** Returns the innermost line in the packages of a test, or else any line, or an empty string. */
  String lineOf(String test) {
    String[] parts = test.split("\\.", 3);
    String prefix = parts.length == 3 ? parts[0] + '.' + parts[1] + '.' : parts[0];
    List<StackTraceElement> frames = stacks.values().stream().flatMap(List::stream).toList();
    return Stream.concat(
            frames.stream().filter(frame -> frame.getClassName().startsWith(prefix)),
            frames.stream())
        .map(
            frame ->
                "%s.%s(%s:%d)"
                    .formatted(
                        frame.getClassName(),
                        frame.getMethodName(),
                        frame.getFileName(),
                        frame.getLineNumber()))
        .findFirst()
        .orElse("");
  }
}
