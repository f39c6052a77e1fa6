package dev.redflag.build;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.deep.SelectedRun;
import dev.redflag.report.session.SessionFolder;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a module's tests: the directory from which its JVMs read their options, and to
 * which they write their findings.
 */
public record TestRun(Path directory) {
  private static final String TESTS_RAN = "tests-ran";
  private static final String AGENT = "redflag.jar";

  /**
   * Removes earlier results, and returns the JVM flag that loads the agent for this run.
   *
   * @param agentDirectory where the agent's jar is put
   */
  public String prepare(BuildOptions options, BuildLayout layout, Path agentDirectory)
      throws BuildException {
    try {
      clear();
      Files.createDirectories(directory);
      options.writeTo(directory, agentDirectory.resolve("schedules"));
      layout.writeTo(directory);

      return flagFor(directory.toAbsolutePath(), agentDirectory);
    } catch (IOException e) {
      throw new BuildException("Redflag cannot prepare '" + directory + "'", e);
    }
  }

  /** Returns the JVM flag that loads the agent with the options in a directory. */
  public static String flagFor(Path session, Path agentDirectory) throws IOException {
    return AgentFlag.of(extractAgent(agentDirectory), session);
  }

  /** Deletes the results. */
  public void clear() throws IOException {
    if (Files.isDirectory(directory)) {
      SessionFolder.at(directory).close();
    }
  }

  private static Path extractAgent(Path preferred) throws IOException {
    Path directory = Files.createDirectories(preferred.toAbsolutePath());
    if (!AgentFlag.isUsable(directory)) {
      directory = Files.createTempDirectory("redflag-agent");
      directory.toFile().deleteOnExit();
      directory.resolve(AGENT).toFile().deleteOnExit();
    }
    try (InputStream in = TestRun.class.getResourceAsStream(AGENT)) {
      if (in == null) {
        throw new FileNotFoundException("the plugin's jar does not contain the agent");
      }
      // Windows cannot replace a jar that another JVM has open.
      byte[] agent = in.readAllBytes();
      Path jar = directory.resolve(AGENT);
      if (!Files.exists(jar) || !Arrays.equals(agent, Files.readAllBytes(jar))) {
        Files.write(jar, agent);
      }
    }
    return AgentFlag.usableJar(directory.resolve(AGENT), directory);
  }

  /**
   * Records that tests ran, so that the run fails unless a JVM was checked.
   *
   * @param where names the tests for the user, as in "maven-surefire-plugin in core"
   */
  public void markTestsRan(String where) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve(TESTS_RAN), where);
  }

  /** Returns the runs whose directories lie in a directory. */
  public static List<TestRun> in(Path parent) throws IOException {
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    try (Stream<Path> children = Files.list(parent)) {
      return children.filter(Files::isDirectory).sorted().map(TestRun::new).toList();
    }
  }

  /**
   * What the JVMs of a test run found.
   *
   * @param jvms the number of JVMs that were checked
   */
  record Result(Run run, int jvms) {}

  /** Reads the results. Returns null if no test ran and no JVM was checked. */
  @Nullable Result read(Tool tool) throws IOException {
    if (!Files.isDirectory(directory)) {
      return null;
    }
    SessionFolder.Outcome outcome = SessionFolder.at(directory).outcome();
    Run run = outcome.merged(tool);
    if (outcome.attached() > 0) {
      return new Result(SelectedRun.addTo(run, directory), outcome.attached());
    }
    if (!Files.exists(directory.resolve(TESTS_RAN))) {
      return null;
    }
    // Not NOTHING_CHECKED, which the JVMs of another module would outweigh.
    String text =
        "tests ran ("
            + Files.readString(directory.resolve(TESTS_RAN))
            + "), but no JVM was checked."
            + " The tests must run in a JVM of their own (in Maven, a forkCount above 0), on JDK 17 or"
            + " newer, and with the agent's flag (in Maven, the goal prepare-agent adds it; pass ${redflag.argLine} to a runner that it does not know).";
    return new Result(run.withNotice(Notice.Kind.INCOMPLETE, text), 0);
  }
}
