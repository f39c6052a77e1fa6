package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.roles.RoleFact;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Recognizes the calls that hand code to another thread, and those that wait for such code. */
public record TaskCalls(ScannedCode code) {
  static final String THREAD = "java/lang/Thread";
  private static final Set<String> WAITS =
      Set.of("join", "get", "await", "awaitTermination", "invokeAll", "close");

  /** How a call runs the task that it is given. */
  public enum Start {
    /** In a new thread, which may be created in one method and started in another. */
    THREAD,
    POOL,
    PERIODIC,
    /** When a future completes. */
    CALLBACK,
    /** For many elements at once, before the call returns. */
    PARALLEL,
    /** A library keeps it, and calls it for events. */
    HANDLER
  }

  /** Returns how a step starts a task, or null if it does not. */
  @Nullable Start startAt(ScannedMethod method, CodeStep step) {
    CodeSymbol call = step.symbol();
    if (step.kind() != CodeStep.Kind.CALL || step.operands().isEmpty()) {
      return null;
    }
    String name = call.name();
    String owner = call.owner();
    boolean takesTask =
        call.descriptor().contains("Runnable;")
            || call.descriptor().contains("/Callable;")
            || call.descriptor().contains("TimerTask;");
    if (startsThread(step)
        || (takesTask && (owner.startsWith(THREAD) || name.equals("newThread")))
        || owner.equals("kotlin/concurrent/ThreadsKt")) {
      return Start.THREAD;
    } else if (takesTask && !name.equals("<init>") && RoleFact.TASK_RUNNER.lists(owner)) {
      return RoleFact.SUBMISSION.listsVerbOf(name) ? startOfRunner(call) : null;
    } else if (owner.startsWith("java/util/") && (name.equals("add") || name.equals("of"))) {
      return collectsTasks(method, step) ? Start.POOL : null;
    } else if (owner.startsWith("java/util/concurrent/Complet") && takesFunction(call)) {
      return Start.CALLBACK;
    } else if (owner.startsWith("java/util/stream/") && takesFunction(call)) {
      return (isParallel(method, step, 0) && !name.equals("forEachOrdered"))
          ? Start.PARALLEL
          : null;
    } else if (owner.equals("kotlinx/coroutines/BuildersKt")) {
      return (!name.matches("(launch|async).*") || !leavesThread(method, step)) ? null : Start.POOL;
    }
    return (call.descriptor().contains(";)")
            && code.find(owner) == null
            && RoleFact.HANDLER_REGISTRATION.lists(name)
            && !RoleFact.EVENT_THREAD_TYPE.lists(owner)
            && !owner.contains("/xml/"))
        ? Start.HANDLER
        : null;
  }

  private static Start startOfRunner(CodeSymbol call) {
    return (call.name().contains("Fixed")
            || call.name().contains("Period")
            || call.owner().endsWith("Timer"))
        ? Start.PERIODIC
        : Start.POOL;
  }

  private static boolean collectsTasks(ScannedMethod method, CodeStep step) {
    return method.producers(step.stored()).stream()
            .anyMatch(
                made -> made.kind() == CodeStep.Kind.LAMBDA || made.kind() == CodeStep.Kind.NEW)
        && method.steps.stream()
            .filter(call -> call.symbol().name().equals("invokeAll") && call.operands().size() > 1)
            .anyMatch(
                call ->
                    step.isInstanceCall()
                        ? call.operands().get(1).equals(step.operands().get(0))
                        : method.producers(call.operands().get(1)).contains(step));
  }

  private static boolean takesFunction(CodeSymbol call) {
    return call.descriptor().contains("/function/") || call.descriptor().contains("Runnable;");
  }

  boolean startsThread(CodeStep step) {
    return step.symbol().name().equals("start")
        && step.symbol().descriptor().equals("()V")
        && code.externalBase(step.symbol().owner()).equals(THREAD)
        && code.method(step.symbol().owner(), step.symbol()) == null;
  }

  private static boolean isParallel(ScannedMethod method, CodeStep stage, int depth) {
    String name = stage.symbol().name();
    return name.startsWith("parallel")
        || (stage.isInstanceCall()
            && !name.equals("sequential")
            && depth < 16
            && method.producers(stage.operands().get(0)).stream()
                .anyMatch(earlier -> isParallel(method, earlier, depth + 1)));
  }

  /** A coroutine stays in its scope's thread unless a dispatcher or the global scope moves it. */
  private static boolean leavesThread(ScannedMethod method, CodeStep launch) {
    List<String> given =
        launch.operands().stream()
            .flatMap(operand -> method.producers(operand).stream())
            .filter(made -> made.opcode() != Opcodes.NEW)
            .map(made -> made.symbol().name())
            .toList();
    return !given.contains("getMain") && given.stream().anyMatch(name -> !name.startsWith("L$"));
  }

  /** Returns true if a call waits until tasks have ended. */
  boolean joins(CodeStep step) {
    String name = step.symbol().name();
    if (step.kind() != CodeStep.Kind.CALL || !WAITS.contains(name)) {
      return false;
    }
    String owner = code.externalBase(step.symbol().owner());
    return switch (name) {
      case "join", "get" ->
          owner.equals(THREAD)
              || owner.endsWith("Future")
              || owner.endsWith("Task")
              || owner.startsWith("kotlinx/coroutines/");
      case "await" -> !owner.endsWith("Condition");
      default -> RoleFact.TASK_RUNNER.lists(owner);
    };
  }
}
