package dev.redflag.agent.mode.frameworks.platform;

import static dev.redflag.agent.tests.Reflective.callAs;
import static dev.redflag.agent.tests.Reflective.orNull;
import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestControls;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestExtension.Result;
import dev.redflag.agent.tests.TestIds;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Follows, skips and fails the tests of every engine of the JUnit Platform. */
public final class PlatformAdapter implements FrameworkAdapter {
  private final TestFeatures features;

  public PlatformAdapter(TestFeatures features) {
    this.features = features;
  }

  @Override
  public @Nullable Object intercept(Event event) throws Throwable {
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
      default -> {}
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

  private Object finish(Event event) {
    Object result = event.value();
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
    Object descriptor = LibraryField.TASK_NODE.require(task);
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
    if (features.controls.isUnselected(PlatformNode.idOf(descriptor))
        || isLeftOut(descriptor)
        || Boolean.TRUE.equals(
            testSource(
                descriptor,
                (type, method) ->
                    features.controls.hasStoppedAny(() -> JupiterOrder.before(type, method))))) {
      return skip.invoke(null, "Redflag does not repeat it in this JVM");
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
        () -> JupiterTests.runPrepared(descriptor, LibraryField.TASK_CONTEXT.require(task), null);
    return features.extension.replaces(node, run) ? new TestExtension.NotRun() : null;
  }

  /** A suite or a feature file is needed if it contains a test that is. */
  private boolean isLeftOut(Object node) throws ReflectiveOperationException {
    if (!features.controls.leavesOut(PlatformNode.nameOf(node))) {
      return false;
    }
    for (Object child : PlatformNode.childrenOf(node)) {
      if (!isLeftOut(child)) {
        return false;
      }
    }
    return true;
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
    Set<?> children = PlatformNode.childrenOf(node);
    if (!children.isEmpty()) {
      for (Object child : children) {
        noteSkippedNodes(child);
      }
    } else {
      features.controls.noteSkipped(PlatformNode.nameOf(node));
    }
  }
}
