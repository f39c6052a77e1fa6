package dev.redflag.production.attach;

import dev.redflag.agent.lifecycle.AttachMark;
import dev.redflag.agent.lifecycle.Guarded;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.output.EndReport;
import dev.redflag.analysis.suppress.SuppressionException;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Serves the requests that the command sends to a running JVM as agent arguments. */
@NullMarked
public final class AttachRequests {
  /** Followed by a file, which receives the findings so far. */
  private static final String DUMP = "dump=";

  /** Followed by the directory that holds the options and receives the findings. */
  private static final String SAMPLE = "sample=";

  private static final String UNSAMPLE = "unsample=";

  /** Guarded by this. */
  private @Nullable Sampler sampler;

  private volatile @Nullable EndReport report;

  /** Notes the report of a run that was started with the JVM. */
  public void serveDumpsFrom(EndReport report) {
    this.report = report;
  }

  /** Serves a request. Returns false if the argument is no request. */
  public boolean tryServe(String argument, Instrumentation instrumentation) {
    if (argument.startsWith(DUMP)) {
      dump(Path.of(argument.substring(DUMP.length())));
    } else if (argument.startsWith(UNSAMPLE)) {
      stopSampling();
    } else if (argument.startsWith(SAMPLE)) {
      startSampling(Path.of(argument.substring(SAMPLE.length())), instrumentation);
    } else {
      return false;
    }
    return true;
  }

  private void dump(Path file) {
    EndReport current = report;
    if (current != null) {
      new Guarded(() -> current.dump(file)).run();
    }
  }

  private synchronized void startSampling(Path directory, Instrumentation instrumentation) {
    if (report != null && sampler == null) {
      Sampler.refuse(
          directory, "already runs with Redflag; redflag dump shows what it has found so far");
      return;
    }
    try {
      if (sampler == null) {
        sampler = Sampler.install(instrumentation);
      }
      EndReport started = sampler.begin(directory);
      if (started != null) {
        report = started;
      }
      AttachMark.set();
    } catch (OptionException | SuppressionException | IOException e) {
      Sampler.refuse(directory, "does not take the options: " + e.getMessage());
    }
  }

  private synchronized void stopSampling() {
    if (sampler != null) {
      sampler.end();
    }
  }
}
