package dev.redflag.predict.instrument;

import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.detector.Loggers;
import dev.redflag.runtime.detector.Unobserved;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Marks the calls of loggers. A logger's atomic variables, such as a cached timestamp, order the
 * threads that log, but no program relies on that order.
 */
@NullMarked
final class LoggingCalls {
  private static final Set<String> LOGGERS =
      Set.of(
          "org/slf4j/Logger",
          "org/slf4j/spi/LoggingEventBuilder",
          "ch/qos/logback/classic/Logger",
          "org/apache/logging/log4j/Logger",
          "org/apache/log4j/Logger",
          "org/apache/commons/logging/Log",
          "org/jboss/logging/Logger",
          "java/util/logging/Logger",
          "java/lang/System$Logger");

  private LoggingCalls() {}

  static boolean logs(MethodInsnNode call) {
    return LOGGERS.contains(call.owner) && !call.name.startsWith("is");
  }

  static void weave(MethodCode code) {
    if (Loggers.contains(code.className())) {
      return;
    }
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof MethodInsnNode call && logs(call)) {
        code.before(
            call,
            Instructions.push(Unobserved.LOGGING_STARTS),
            ScheduleCalls.hook("unobserved", "(I)V"));
        code.after(
            call,
            Instructions.push(Unobserved.LOGGING_ENDS),
            ScheduleCalls.hook("unobserved", "(I)V"));
      }
    }
  }
}
