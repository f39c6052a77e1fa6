package programs;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/** Runs {@link Racy} in a second JVM of the same run, given its agent's jar and one JVM option. */
public final class Forking {
  private Forking() {}

  public static void main(String[] args) throws Exception {
    String own =
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(flag -> flag.startsWith("-javaagent:"))
            .findFirst()
            .orElseThrow();
    String agent = "-javaagent:" + args[0] + own.substring(own.indexOf('='));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = System.getProperty("java.class.path");
    System.exit(
        new ProcessBuilder(java, agent, args[1], "-cp", classPath, "programs.Racy")
            .inheritIO()
            .start()
            .waitFor());
  }
}
