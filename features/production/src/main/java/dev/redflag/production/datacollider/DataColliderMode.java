package dev.redflag.production.datacollider;

import dev.redflag.agent.lifecycle.CompilerDirectives;
import dev.redflag.agent.lifecycle.UnusedPatterns;
import dev.redflag.agent.mode.AgentMode;
import dev.redflag.agent.mode.RunContext;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.transform.ClassCaches;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.happensbefore.HiddenState;
import dev.redflag.happensbefore.UnmodelledMethods;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.instrument.config.Scope;
import dev.redflag.production.aim.AimFiles;
import dev.redflag.production.aim.Suspects;
import dev.redflag.production.reweave.KnownLocks;
import dev.redflag.production.reweave.ProbeDetectors;
import dev.redflag.production.runtime.datacollider.DataColliderDetector;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.NullMarked;

/** Samples classes as they load, and later in rotation. It tracks no synchronization. */
@NullMarked
public record DataColliderMode(Options options) implements AgentMode {
  /** Installs DataCollider as the detector of this JVM. */
  public static DataColliderDetector installDetector() throws IOException {
    DataColliderDetector detector = new DataColliderDetector(KnownLocks.find());
    ProbeDetectors.install(detector, detector.collider());
    return detector;
  }

  /** Returns the code whose accesses are sampled. */
  public static Scope scope(Options options, Suppressions suppressions, HiddenState hidden) {
    return Scope.of(options.includes(), options.excludes())
        .withoutMethods(String.join(":", suppressions.unwatchedMethods()))
        .knowing(hidden, UnmodelledMethods.NONE);
  }

  @Override
  public Installed install(Suppressions suppressions, Instrumentation instrumentation)
      throws IOException {
    DataColliderDetector detector = installDetector();
    return new Installed(
        suppressions, null, context -> start(detector, suppressions, context, instrumentation));
  }

  private Runnable start(
      DataColliderDetector detector,
      Suppressions suppressions,
      RunContext context,
      Instrumentation instrumentation)
      throws IOException, OptionException {
    if (options.pruning().has(Optimization.COMPILER_DIRECTIVES)) {
      CompilerDirectives.give(instrumentation); // Every loaded class passes the instrumenter.
    }
    Scope scope = scope(options, suppressions, context.hidden());
    UnusedPatterns.reportAtEnd(scope, instrumentation);
    ColdCode cold =
        options.collide().watchesNearMisses()
            ? new ColdCode(
                detector.collider(),
                scope,
                context.coverage(),
                ClassCaches.open(options, DataColliderDetector.NAME, StandardError::say),
                options)
            : null;
    Collide collide =
        Collide.begin(
            options.collide(),
            suspects(),
            detector.collider(),
            context.coverage(),
            scope,
            instrumentation,
            StandardError::say,
            cold);
    ProbeDetectors.startThread(collide);
    return () -> {
      collide.complain();
      String nothing = collide.nothingSampled();
      RunNotices.nothingChecked(nothing);
      String shortfall = collide.describeShortfall();
      if (shortfall != null) {
        RunNotices.add(Notice.Kind.WARNING, shortfall);
      }
      String cost = collide.describeCost();
      if (nothing == null && cost != null) {
        StandardError.say(cost);
      }
    };
  }

  private Suspects suspects() throws OptionException {
    try {
      return AimFiles.suspects(options.aim());
    } catch (IOException e) {
      throw new OptionException(e.getMessage());
    }
  }
}
