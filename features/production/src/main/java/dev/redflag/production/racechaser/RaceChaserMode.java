package dev.redflag.production.racechaser;

import dev.redflag.agent.mode.AgentMode;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.production.reweave.KnownLocks;
import dev.redflag.production.reweave.ProbeDetectors;
import dev.redflag.production.runtime.racechaser.RaceChaserDetector;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.NullMarked;

/** Instruments the two sites of a candidate pair. It tracks no synchronization. */
@NullMarked
public record RaceChaserMode(Options options) implements AgentMode {
  /** Installs RaceChaser as the detector of this JVM. */
  public static RaceChaserDetector installDetector() throws IOException {
    RaceChaserDetector detector = new RaceChaserDetector(KnownLocks.find());
    ProbeDetectors.install(detector, detector.chaser());
    return detector;
  }

  @Override
  public Installed install(Suppressions suppressions, Instrumentation instrumentation)
      throws IOException {
    RaceChaserDetector detector = installDetector();
    return new Installed(
        suppressions,
        null,
        context -> {
          Chase chase =
              Chase.begin(
                  options.chase(),
                  detector.chaser(),
                  context.coverage(),
                  instrumentation,
                  RunNotices::nothingChecked);
          ProbeDetectors.startThread(chase);
          return chase::complain;
        });
  }
}
