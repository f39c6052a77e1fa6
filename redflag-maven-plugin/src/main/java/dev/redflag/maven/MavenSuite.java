package dev.redflag.maven;

import dev.redflag.deep.TestSuite;
import dev.redflag.instrument.Selection;
import java.nio.file.Path;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;

/** One execution of Surefire, Failsafe or another runner in a deep search. */
record MavenSuite(
    MavenSession session, MavenProject module, TestExecutions.Runner runner, Path directory)
    implements TestSuite {
  @Override
  public boolean isGate() {
    return new Goals(session.getGoals()).mayPublish();
  }

  @Override
  public String commandFor(Selection selection) {
    return MavenCommands.test(session, module, runner, selection);
  }
}
