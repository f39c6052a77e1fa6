package dev.redflag.twins.frameworks;

import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.frameworks.platform.JupiterIds;
import dev.redflag.agent.mode.frameworks.platform.JupiterTests;
import dev.redflag.agent.mode.frameworks.platform.PlatformNode;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.mode.libraries.LibraryMethod;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.twins.TwinSelection;
import dev.redflag.twins.TwinSelection.Mode;
import dev.redflag.twins.round.Rounds;
import dev.redflag.twins.round.SecondInstance;
import dev.redflag.twins.round.Twin;
import dev.redflag.twins.shared.Hidden;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs the tests of JUnit 5 and 6. The first twin has the context that the engine has prepared. */
final class JupiterTwins implements TwinAdapter.Part {
  /** The second twin's context, and the descriptor with its arguments. */
  private record Second(SecondInstance context, AtomicReference<Object> descriptor) {}

  private final SecondArguments arguments;
  private final TwinSelection selection;
  private final Rounds rounds;
  private final TestFeatures features;

  /** The second twin's context, for the test that the current thread has prepared. */
  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance.
  private final ThreadLocal<@Nullable Second> secondContexts = new ThreadLocal<>();

  JupiterTwins(TwinSelection selection, TestFeatures features) {
    this.selection = selection;
    this.rounds = selection.rounds();
    this.features = features;
    this.arguments = new SecondArguments(rounds);
  }

  @Override
  public @Nullable Object intercept(FrameworkAdapter.Event event, boolean observes, boolean acts)
      throws Throwable {
    switch (event.point()) {
      case PLATFORM_FINISHED -> {
        if (observes && Reflective.get(event.argument(0), "isTest").equals(false)) {
          arguments.clear();
        }
        return acts ? excuse(event.argument(0), event.value()) : event.value();
      }
      case JUPITER_PREPARE -> {
        if (observes) {
          onPrepare(event.receiver(), event.value());
        }
      }
      case JUPITER_EXECUTE -> {
        boolean hasRun = acts && tryRun(event.receiver(), event.argument(0), event.arguments()[1]);
        return hasRun ? event.argument(0) : event.value();
      }
      case JUPITER_INVOKE -> {
        return event.returnIf(
            !rounds.tryStartBody(
                () -> features.callOriginal(event, LibraryMethod.INVOKE_JUPITER_TEST.methodName)));
      }
      case JUPITER_TEAR_DOWN -> rounds.startTearDown();
      default -> {}
    }
    return event.passed();
  }

  private void onPrepare(Object descriptor, Object parentContext) {
    Class<?> type = (Class<?>) Reflective.get(descriptor, "getTestClass");
    Method method = (Method) Reflective.get(descriptor, "getTestMethod");
    AtomicReference<Object> own = new AtomicReference<>(descriptor);
    SecondInstance second =
        new SecondInstance(
            type.getName() + '#' + method.getName(),
            () -> Reflective.get(descriptorOf(own), "prepare", parentContext));
    secondContexts.set(new Second(second, own));
    if (selection.prepare(type, method, second, () -> needsExclusiveAccess(descriptor))) {
      Object copy = JupiterArguments.ownDescriptor(descriptor, parentContext, arguments);
      Hidden.run(() -> own.set(copy));
    }
  }

  private static Object descriptorOf(AtomicReference<Object> own) {
    return Objects.requireNonNull(Hidden.call(own::get));
  }

  /** Runs a test as twins, and returns false if the engine must run it itself. */
  private boolean tryRun(Object descriptor, Object context, @Nullable Object executor)
      throws Throwable {
    Second second = secondContexts.get();
    secondContexts.remove();
    if (!Reflective.get(descriptor, "isTest").equals(true)) {
      return false;
    }
    Object declared = descriptor;
    while (Reflective.declared(declared.getClass(), "getTestMethod", 0) == null) {
      declared = Objects.requireNonNull(JupiterIds.parentOf(declared));
    }
    Class<?> type = (Class<?>) Reflective.get(declared, "getTestClass");
    Method method = (Method) Reflective.get(declared, "getTestMethod");
    String name = type.getName() + '#' + method.getName();
    Mode mode =
        selection.decide(
            type,
            method,
            name,
            needsExclusiveAccess(descriptor) ? "it has @Isolated or @ResourceLock" : null);
    if (mode == Mode.ONCE) {
      return false;
    }
    Twin.Script execute = () -> Reflective.call(descriptor, "execute", context, executor);
    if (second == null) { // A dynamic test has no set-up of its own.
      selection.run(name, mode, () -> rounds.runBody(execute), () -> rounds.runBody(execute));
    } else {
      selection.run(
          name,
          mode,
          () -> runFirst(descriptor, context, executor),
          () ->
              JupiterTests.runAndCleanUp(
                  descriptorOf(second.descriptor), second.context.take(), executor));
    }
    return true;
  }

  /** The engine must see only the failure that is chosen for both twins. */
  private static void runFirst(Object descriptor, Object context, @Nullable Object executor) {
    try {
      JupiterTests.runPrepared(descriptor, context, executor);
    } finally {
      LibraryField.COLLECTED_FAILURE.set(Reflective.get(context, "getThrowableCollector"), null);
    }
  }

  private static boolean needsExclusiveAccess(Object descriptor) {
    for (Object node = descriptor; node != null; node = JupiterIds.parentOf(node)) {
      if (Reflective.declared(node.getClass(), "getExclusiveResources", 0) != null) {
        for (Object resource : (Set<?>) Reflective.get(node, "getExclusiveResources")) {
          if (Reflective.get(resource, "getLockMode").toString().equals("READ_WRITE")) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** Returns the result that the JUnit Platform is to report for a node. */
  private Object excuse(Object descriptor, Object result) throws ReflectiveOperationException {
    String name = PlatformNode.nameOf(descriptor);
    Object reported = result;
    if (name != null
        && Reflective.get(result, "getStatus").toString().equals("FAILED")
        && Reflective.orNull(Reflective.call(result, "getThrowable")) instanceof Throwable failure
        && selection.excuses(failure)) {
      reported =
          Reflective.get(
              result,
              "aborted",
              selection.skip(result, "org.opentest4j.TestAbortedException", name, failure));
    }
    if (name != null && Reflective.get(descriptor, "isTest").equals(true)) {
      String engine = PlatformNode.engineOf(descriptor);
      selection.finish(
          name,
          switch (engine) {
            case "junit-jupiter", "testng" -> "it did not start";
            case "junit-vintage" -> "its runner is not supported";
            default -> "the test engine " + engine + " is not supported";
          });
    }
    return reported;
  }
}
