package dev.redflag.report.session;

import dev.redflag.report.session.BuildToolMark.Role;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Recognizes the JVMs of build tools, which {@code redflag run} leaves unchecked. */
@NullMarked
public final class BuildTools {
  private static final List<String> DAEMONS =
      List.of(
          "org.gradle.launcher.daemon.bootstrap.GradleDaemon",
          "org.jetbrains.kotlin.daemon.KotlinCompileDaemon",
          "org.mvndaemon.mvnd.common.MavenDaemon");

  private static final List<String> CLIENTS =
      List.of(
          "org.codehaus.plexus.classworlds.launcher.Launcher",
          "org.apache.maven.wrapper.MavenWrapperMain",
          "org.gradle.launcher.GradleMain",
          "org.gradle.wrapper.GradleWrapperMain");

  private static final String GRADLE_WORKER =
      "worker.org.gradle.process.internal.worker.GradleWorkerMain";

  private BuildTools() {}

  /**
   * Returns true for a build tool, a compiler or a query for the Java version. A build may run
   * these on a JDK that is too old for the agent.
   */
  static boolean runsNoProgram(String command, String classPath) {
    return roleOf(command, classPath) != null
        || (command.matches("(?s)|JavaProbe|(jdk\\.\\w+/|(com\\.)?sun\\.tools\\.).*")
            && !command.contains(".launcher."));
  }

  /**
   * Returns the role of a JVM, or null if it runs the program or its tests.
   *
   * @param command the main class or jar, with its arguments
   * @param classPath the class path, which is the jar if the JVM was started with {@code -jar}
   */
  public static @Nullable Role roleOf(String command, String classPath) {
    List<String> words = List.of(command.split(" ", -1));
    String main = words.get(0);
    if (DAEMONS.contains(main)
        || (main.equals(GRADLE_WORKER) && !command.contains("Test Executor"))) {
      return Role.DAEMON;
    }
    if (words.contains("exec:java") || words.contains("-DforkCount=0")) {
      return null; // the program runs inside Maven's JVM
    }
    boolean gradleJar =
        command.startsWith(classPath)
            && classPath.matches(
                "(.*[/\\\\])?gradle-(wrapper|(gradle-)?cli-main-[^/\\\\]*|launcher-[^/\\\\]*)\\.jar");
    return (gradleJar || CLIENTS.contains(main)) ? Role.CLIENT : null;
  }
}
