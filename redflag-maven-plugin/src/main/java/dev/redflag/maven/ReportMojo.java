package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;

/**
 * Writes the report of all modules so far to {@code target/redflag} of the top-level project. Every
 * build with a Redflag goal also writes it at its end, even if a test failed.
 */
@Mojo(name = "report", defaultPhase = LifecyclePhase.VERIFY, threadSafe = true)
public final class ReportMojo extends RedflagMojo {
  /** Creates the goal. */
  public ReportMojo() {}

  @Override
  void run(Reactor reactor, BuildOptions checked) throws BuildException {
    reactor.reportWith(checked);
    reactor.writeReport(reactor.result(checked));
  }
}
