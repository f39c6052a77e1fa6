package dev.redflag.launch;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs test classes with the framework that is on the class path. */
public interface TestLauncher {
  /**
   * Returns a launcher for one class of a worker JVM, which notifies none of the project's
   * listeners.
   */
  static TestLauncher forWorker(String framework) {
    return Framework.valueOf(framework) == Framework.JUPITER
        ? new PlatformLauncher(List.of("junit-jupiter"), false)
        : of(Framework.valueOf(framework), List.of());
  }

  /**
   * Returns a launcher that runs classes as a build does, given the engines if it uses the JUnit
   * Platform.
   */
  static TestLauncher of(Framework framework, List<String> engines) {
    return switch (framework) {
      case JUPITER -> new PlatformLauncher(engines, true);
      case JUNIT4 -> new Junit4Launcher();
      default -> new TestNgLauncher();
    };
  }

  /**
   * Runs classes in the given order, unless the project configures another one.
   *
   * @param classes their names; the JUnit Platform also takes the unique id of a container
   * @param parameters the framework's settings in the JVM that first ran the tests
   */
  void run(List<String> classes, Map<String, String> parameters)
      throws ReflectiveOperationException;

  /** Returns the first failure that the framework has reported so far, if there is one. */
  @Nullable Throwable firstFailure();
}
