package dev.redflag.explore.frameworks;

import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.platform.JupiterIds;
import dev.redflag.agent.mode.frameworks.platform.JupiterTests;
import dev.redflag.agent.mode.frameworks.platform.PlatformNode;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestId;
import dev.redflag.explore.tests.ControlledTests;
import dev.redflag.explore.tests.ControlledTests.Admission;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** Runs the tests of JUnit 5 and 6 under the scheduler. */
final class JupiterExploration implements FrameworkAdapter {
  private final ControlledTests tests;

  /** By Jupiter descriptor, the context from which its test can be prepared again. */
  private final Map<Object, Object> parentContexts =
      Collections.synchronizedMap(new WeakHashMap<>());

  JupiterExploration(ControlledTests tests) {
    this.tests = tests;
  }

  @Override
  public @Nullable Object intercept(Event event) throws Throwable {
    switch (event.point()) {
      case JUPITER_PREPARE -> {
        if (tests.isBetweenRuns()) {
          parentContexts.put(event.receiver(), event.value());
        }
      }
      case JUPITER_EXECUTE -> {
        return tryExecute(event) ? event.argument(0) : event.value();
      }
      case JUPITER_CLASS_END -> endClass(event.value());
      case JUPITER_LISTENER -> {
        return tests.isWorker()
            ? ExploredFrameworks.muted((Class<?>) event.receiver())
            : event.passed();
      }
      default -> {}
    }
    return event.passed();
  }

  /** Runs a test under the scheduler, and returns false if the engine must run it itself. */
  private boolean tryExecute(Event event) throws Throwable {
    Object descriptor = event.receiver();
    Object executor = event.arguments()[1];
    if (!tests.isBetweenRuns() || !new PlatformNode(descriptor).isTest()) {
      return false;
    }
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
    if (tests.isBetweenRuns()) {
      // The engine's own context has no collector, and the getter of JUnit 6 throws in that case.
      Object collector = LibraryField.CONTEXT_FAILURES.of(LibraryField.CONTEXT_STATE.of(context));
      tests.onClassEnd(
          collector == null ? null : (Throwable) Reflective.call(collector, "getThrowable"));
    }
  }
}
