package dev.redflag.repeat.launch;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs test classes with the framework that is on the class path. */
public interface TestLauncher {
  /**
   * Returns a launcher for one class of a worker JVM, which notifies none of the project's
   * listeners. The worker must skip the tests that it was not asked for.
   */
  static TestLauncher forWorker(String framework) {
    return switch (Framework.valueOf(framework)) {
      case JUPITER -> new PlatformLauncher(List.of("junit-jupiter"), true);
      case JUNIT4 -> new Junit4Launcher(true);
      default -> new TestNgLauncher();
    };
  }

  /**
   * Returns a launcher that runs classes as a build does, given the engines if it uses the JUnit
   * Platform.
   */
  static TestLauncher of(Framework framework, List<String> engines) {
    return switch (framework) {
      case JUPITER -> new PlatformLauncher(engines, false);
      case JUNIT4 -> new Junit4Launcher(false);
      default -> new TestNgLauncher();
    };
  }

  /** Runs the classes of a selection in their order, unless the project configures another one. */
  void run(TestSelection tests) throws ReflectiveOperationException;

  /** Returns the first failure that the framework has reported so far, if there is one. */
  @Nullable Throwable firstFailure();
}
