package dev.redflag.agent.lifecycle;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.config.Scope;
import java.lang.instrument.Instrumentation;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reports the include and exclude patterns that matched no class. */
@NullMarked
public final class UnusedPatterns {
  private UnusedPatterns() {}

  /** Adds a notice for each such pattern when the JVM shuts down. */
  public static void reportAtEnd(Scope scope, Instrumentation instrumentation) {
    if (!scope.unmatchedPatterns().isEmpty()) {
      JvmEnd.beforeReport(
          () -> {
            for (String sentence : find(scope, instrumentation)) {
              RunNotices.add(Notice.Kind.UNUSED, sentence);
            }
          });
    }
  }

  /** Returns a sentence for each pattern that has matched no class so far. */
  public static List<String> find(Scope scope, Instrumentation instrumentation) {
    if (!scope.unmatchedPatterns().isEmpty()) {
      // A sampling detector has not asked the scope about every class.
      for (Class<?> c : CodeOrigin.loadedClasses(instrumentation)) {
        if (!c.isArray() && CodeOrigin.isProgram(c)) {
          scope.of(c.getName());
        }
      }
    }
    return scope.unmatchedPatterns();
  }
}
