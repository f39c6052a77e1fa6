package dev.redflag.maven;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.TestRun;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;

/**
 * Prepares each test run once per build. Maven starts an execution again if a plugin forks the
 * lifecycle, or if the command line names two phases. Surefire then skips the tests, so their first
 * results must stay. Safe for use by several threads.
 */
final class PreparedRuns {
  private final Map<TestRun, String> flags = new HashMap<>();

  /** Returns the quoted JVM flag of a run. The first call removes the results of earlier builds. */
  synchronized String prepare(
      TestRun run, BuildOptions options, MavenSession session, MavenProject module)
      throws BuildException {
    String flag = flags.get(run);
    if (flag == null || !Files.isDirectory(run.directory())) { // The phase clean may have run.
      flag =
          AgentFlag.quoted(
              run.prepare(options, Modules.layout(session, module), Reactor.outputOf(module)));
      flags.put(run, flag);
    }
    return flag;
  }
}
