package dev.redflag.production.reweave;

import dev.redflag.agent.lifecycle.OwnThread;
import dev.redflag.agent.lifecycle.RuntimeClasses;
import dev.redflag.production.runtime.sampling.SiteProbe;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.thread.Threads;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Installs a detector that works through probes at single sites. */
@NullMarked
public final class ProbeDetectors {
  /** The name of the agent thread that adds and removes the probes. */
  public static final String THREAD_NAME = "Redflag reweaver";

  private ProbeDetectors() {}

  /** Starts the thread that adds and removes the probes. No security manager applies to it. */
  public static void startThread(Runnable work) {
    OwnThread.start(
        THREAD_NAME,
        () -> {
          Threads.current().enterRuntime();
          work.run();
        });
  }

  /** Installs the detector and its probe, and initializes their classes. */
  public static void install(Detector detector, SiteProbe probe) throws IOException {
    Detectors.install(detector);
    SiteProbe.install(probe);
    RuntimeClasses.initialize(
        RuntimeClasses.packageOf(detector.getClass()),
        RuntimeClasses.packageOf(SiteProbe.class),
        RuntimeClasses.PAUSE);
  }
}
