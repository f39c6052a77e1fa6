package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;

/** Compiles the main classes of all modules, and lists their likely races without running them. */
@Mojo(name = "scan", defaultPhase = LifecyclePhase.PROCESS_CLASSES, threadSafe = true)
@Execute(phase = LifecyclePhase.COMPILE)
public final class ScanMojo extends RedflagMojo {
  /** Creates the goal. */
  public ScanMojo() {}

  @Override
  void run(Reactor reactor, BuildOptions checked) throws BuildException {
    reactor.reportWith(checked);
    reactor.scanned().add(project, execution, checked);
  }
}
