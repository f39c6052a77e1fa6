package dev.redflag.production;

import dev.redflag.agent.mode.AgentMode;
import dev.redflag.agent.mode.CheckedAccesses;
import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.EndReport;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.production.aim.AimFiles;
import dev.redflag.production.attach.AttachRequests;
import dev.redflag.production.caper.CaperMode;
import dev.redflag.production.datacollider.DataColliderMode;
import dev.redflag.production.racechaser.CandidateLines;
import dev.redflag.production.racechaser.PairSelection;
import dev.redflag.production.racechaser.RaceChaserMode;
import dev.redflag.production.runtime.caper.CaperDetector;
import dev.redflag.runtime.config.Aims;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Registers DataCollider, RaceChaser and Caper, and serves the requests to a running JVM. */
public final class ProductionModule implements FeatureModule {
  private final AttachRequests requests = new AttachRequests();

  @Override
  public int rank() {
    return 10;
  }

  @Override
  public boolean tryServe(String argument, Instrumentation instrumentation) {
    return requests.tryServe(argument, instrumentation);
  }

  @Override
  public @Nullable AgentMode mode(Options options, Map<Option, String> texts) {
    if (options.detector().equals(CaperDetector.NAME)) {
      return new CaperMode(options);
    } else if (options.collide() != null) {
      return new DataColliderMode(options);
    }
    return options.chase() == null ? null : new RaceChaserMode(options);
  }

  @Override
  public @Nullable CheckedAccesses checkedAccesses(Options options) throws OptionException {
    if (options.pair() != null) {
      return new PairSelection(options.pair(), options.detector(), RunNotices::nothingChecked);
    }
    return options.caper() == null ? null : CandidateLines.read(options.caper().pairs());
  }

  @Override
  public @Nullable Aims aims(Options options) throws OptionException {
    try {
      return options.aim().isEmpty() ? null : AimFiles.read(options.aim());
    } catch (IOException e) {
      throw new OptionException(e.getMessage());
    }
  }

  @Override
  public void onStarted(EndReport report) {
    requests.serveDumpsFrom(report);
  }
}
