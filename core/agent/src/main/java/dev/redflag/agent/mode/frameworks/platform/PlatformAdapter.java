package dev.redflag.agent.mode.frameworks.platform;

import static dev.redflag.agent.tests.Reflective.callAs;
import static dev.redflag.agent.tests.Reflective.orNull;
import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.explore.tests.ControlledTests;
import dev.redflag.agent.mode.explore.tests.ControlledTests.Admission;
import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.twins.round.Rounds;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestControls;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestExtension.Result;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestIds;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Follows the tests of every engine of the JUnit Platform, and repeats and twins those of Jupiter.
 */
public final class PlatformAdapter implements FrameworkAdapter {
  private final TestFeatures features;
  private final TestFeatures.TwinPart<JupiterTwins> twins;

  /** By Jupiter descriptor, the context from which its test can be prepared again. */
  private final Map<Object, Object> parentContexts =
      Collections.synchronizedMap(new WeakHashMap<>());

  public PlatformAdapter(TestFeatures features) {
    this.features = features;
    this.twins = features.new TwinPart<>(JupiterTwins::new);
  }

  @Override
  public @Nullable Object intercept(Event event) throws Throwable {
    Rounds rounds = features.rounds();
    switch (event.point()) {
      case PLATFORM_REGISTERED -> unobserved(t -> register(event.value()));
      case PLATFORM_STARTED -> unobserved(t -> start(t, event.value()));
      case PLATFORM_FINISHED -> {
        return finish(event);
      }
      case PLATFORM_SKIP -> {
        Object decision = unobserved(t -> decideSkip(event.receiver(), event.value()));
        if (decision instanceof TestExtension.NotRun notRun) {
          throw notRun;
        }
        return decision == null ? event.value() : decision;
      }
      case JUPITER_PREPARE -> prepare(event);
      case JUPITER_EXECUTE -> {
        return tryExecute(event) ? event.argument(0) : event.value();
      }
      case JUPITER_INVOKE -> {
        return event.returnIf(
            rounds != null
                && !rounds.tryStartBody(() -> features.callOriginal(event, "invokeTestMethod")));
      }
      case JUPITER_TEAR_DOWN -> {
        if (rounds != null) {
          rounds.startTearDown();
        }
      }
      case JUPITER_CLASS_END -> endClass(event.value());
      case JUPITER_LISTENER -> {
        return features.controlled().isWorker()
            ? TestFeatures.muted((Class<?>) event.receiver())
            : event.passed();
      }
      default -> throw new IllegalArgumentException(event.point().name());
    }
    return event.passed();
  }

  private boolean register(Object descriptor) {
    TestIds ids = features.extension.ids();
    if (ids != null) {
      JupiterIds.onRegister(ids, descriptor);
    }
    return ids != null;
  }

  /** A suite has a launcher of its own, so each of its events arrives once per launcher. */
  private boolean start(ThreadState t, Object descriptor) throws ReflectiveOperationException {
    features.onPlatform = true;
    boolean isTest = Boolean.TRUE.equals(callAs(descriptor, PlatformNode.DESCRIPTOR, "isTest"));
    return features.tracker.running(descriptor) == null
        && features.tracker.start(
            t, descriptor, new PlatformNode(descriptor), PlatformNode.nameOf(descriptor), !isTest);
  }

  private Object finish(Event event) throws ReflectiveOperationException {
    JupiterTwins twin = twins.acting(event);
    Object result = twin == null ? event.value() : twin.excuse(event.argument(0), event.value());
    return Objects.requireNonNullElse(unobserved(t -> judge(t, event.argument(0), result)), result);
  }

  /**
   * Returns the {@code TestExecutionResult} to report. A test's own failure becomes the cause of a
   * race's.
   */
  private Object judge(ThreadState t, Object descriptor, Object result)
      throws ReflectiveOperationException {
    Class<?> type = result.getClass();
    Object thrown = orNull(type.getMethod("getThrowable").invoke(result));
    if (thrown instanceof TestExtension.NotRun) {
      return judge(t, descriptor, type.getMethod("successful").invoke(null));
    }
    Result own = Result.valueOf(type.getMethod("getStatus").invoke(result).toString());
    AssertionError error = features.tracker.finish(t, descriptor, own);
    if (error == null && own == Result.FAILED) {
      features.controls.hint(PlatformNode.nameOf(descriptor), thrown);
    } else if (error != null && thrown instanceof Throwable cause) {
      error.initCause(cause);
    }
    return error == null ? result : type.getMethod("failed", Throwable.class).invoke(null, error);
  }

  /**
   * Returns a {@code SkipResult} or an exception in place of the engine's own decision, or else
   * null.
   */
  private @Nullable Object decideSkip(Object task, Object own) throws ReflectiveOperationException {
    Object descriptor = Objects.requireNonNull(Reflective.field(task, "node"));
    if (!Reflective.type(own, PlatformNode.DESCRIPTOR).isInstance(descriptor)
        || Boolean.TRUE.equals(own.getClass().getMethod("isSkipped").invoke(own))) {
      return null;
    }
    TestNode node = new PlatformNode(descriptor);
    Method skip = own.getClass().getMethod("skip", String.class);
    if (features.extension.skipsNode(node)
        || Boolean.TRUE.equals(testSource(descriptor, features.extension::skipsMethod))) {
      return skip.invoke(null, "Redflag runs only one test in this JVM");
    }
    // It is null if the platform is older than 1.7, or the engine's tests are not Java methods.
    Boolean disabled = testSource(descriptor, features.controls::isDisabled);
    if (disabled == null
        ? features.controls.matches(String.valueOf(PlatformNode.nameOf(descriptor)))
        : disabled) {
      noteSkippedNodes(descriptor);
      return skip.invoke(null, TestControls.REASON);
    }
    Runnable run =
        () ->
            JupiterTests.runPrepared(
                descriptor, Objects.requireNonNull(Reflective.field(task, "context")), null);
    return features.extension.replaces(node, run) ? new TestExtension.NotRun() : null;
  }

  /** Tests the class and the method of a node, and returns null if they cannot be resolved. */
  private static @Nullable Boolean testSource(
      Object node, BiPredicate<Class<?>, @Nullable Method> condition)
      throws ReflectiveOperationException {
    Object source = orNull(callAs(node, PlatformNode.DESCRIPTOR, "getSource"));
    String kind = source == null ? "" : source.getClass().getName();
    boolean method = kind.equals(PlatformNode.METHOD_SOURCE);
    if (source == null || !(method || kind.equals(PlatformNode.CLASS_SOURCE))) {
      return false;
    }
    try {
      return callAs(source, kind, "getJavaClass") instanceof Class<?> c
          && condition.test(c, method ? (Method) callAs(source, kind, "getJavaMethod") : null);
    } catch (NoSuchMethodException | java.lang.reflect.InvocationTargetException e) {
      return null;
    }
  }

  private void noteSkippedNodes(Object node) throws ReflectiveOperationException {
    if (callAs(node, PlatformNode.DESCRIPTOR, "getChildren") instanceof Set<?> children
        && !children.isEmpty()) {
      for (Object child : children) {
        noteSkippedNodes(child);
      }
    } else {
      features.controls.noteSkipped(PlatformNode.nameOf(node));
    }
  }

  private void prepare(Event event) {
    JupiterTwins twin = twins.observing(event);
    if (twin != null) {
      twin.onPrepare(event.receiver(), event.value());
    }
    if (features.isBetweenSchedules()) {
      parentContexts.put(event.receiver(), event.value());
    }
  }

  /**
   * Runs a test as twins or under the scheduler, and returns false if the engine must run it
   * itself.
   */
  private boolean tryExecute(Event event) throws Throwable {
    Object descriptor = event.receiver();
    Object executor = event.arguments()[1];
    JupiterTwins twin = twins.acting(event);
    if (twin != null) {
      return twin.tryRun(descriptor, event.argument(0), executor);
    } else if (!features.isBetweenSchedules() || !new PlatformNode(descriptor).isTest()) {
      return false;
    }
    ControlledTests tests = features.controlled();
    TestId id = JupiterIds.of(tests.ids(), descriptor);
    Object parentContext = parentContexts.remove(descriptor);
    if (tests.admit(id) != Admission.TAKE) {
      return false;
    } else if (parentContext == null) { // A dynamic test has no set-up of its own.
      tests.run(id, () -> Reflective.call(descriptor, "execute", event.arguments()));
    } else {
      tests.run(id, () -> JupiterTests.runAnew(descriptor, parentContext, executor));
    }
    return true;
  }

  private void endClass(Object context) {
    if (features.isBetweenSchedules()) {
      // The engine's own context has no collector, and the getter of JUnit 6 throws in that case.
      Object state = Reflective.field(context, "state");
      Object collector = state == null ? null : Reflective.field(state, "throwableCollector");
      features
          .controlled()
          .onClassEnd(
              collector == null ? null : (Throwable) Reflective.call(collector, "getThrowable"));
    }
  }
}
