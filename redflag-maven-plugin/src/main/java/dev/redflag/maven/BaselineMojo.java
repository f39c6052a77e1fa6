package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.project.MavenProject;

/**
 * Adds the races of this build to the baseline, so that only new races fail later builds. Run it
 * after the tests, as in {@code mvn verify redflag:baseline}; no race fails such a build.
 */
@Mojo(name = "baseline", aggregator = true, threadSafe = true)
public final class BaselineMojo extends RedflagMojo {
  /** Creates the goal. */
  public BaselineMojo() {}

  @Override
  void run(Reactor reactor, BuildOptions checked) throws BuildException {
    for (MavenProject module : session.getProjects()) {
      reactor.repeatOtherTests(module);
    }
    getLog().info(reactor.result(checked).extendBaseline());
  }
}
