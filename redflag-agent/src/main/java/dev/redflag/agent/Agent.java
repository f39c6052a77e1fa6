package dev.redflag.agent;

import dev.redflag.agent.boot.FailedStart;
import dev.redflag.agent.lifecycle.CarrierPins;
import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.lifecycle.ModuleAccess;
import dev.redflag.agent.mode.AgentMode;
import dev.redflag.agent.mode.AgentRun;
import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.mode.FeatureModules;
import dev.redflag.agent.mode.full.FullMode;
import dev.redflag.agent.options.ClassArchiveFlags;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.EndReport;
import dev.redflag.agent.output.IdleOptions;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.transform.OtherAgents;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.report.session.BuildToolMark;
import dev.redflag.report.session.BuildTools;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Parses the options, picks a mode and starts it. If the options are wrong, the agent prints the
 * reason and the program runs unchecked.
 */
@NullMarked
public final class Agent implements BiConsumer<@Nullable String, Instrumentation> {
  @Override
  public void accept(@Nullable String argument, Instrumentation instrumentation) {
    for (FeatureModule feature : FeatureModules.all()) {
      if (argument != null && feature.tryServe(argument, instrumentation)) {
        return;
      }
    }
    try {
      Map<Option, String> texts = OptionReader.read(argument, System::getProperty, System::getenv);
      Options options = Options.of(texts);
      BuildToolMark.Role tool = options.launch() == null ? null : buildToolRole();
      if (tool != null && !options.reporting().checkBuildTool()) {
        BuildToolMark.leave(options.launch(), tool); // Notifies the launcher.
      } else {
        options.requireRepetitionForSteps();
        ModuleAccess.open(instrumentation);
        CarrierPins.install(instrumentation);
        refuseTrainingRun();
        OtherAgents.noteEarlier(instrumentation);
        AgentMode mode = mode(options, texts);
        EndReport report = AgentRun.start(mode, options, instrumentation);
        boolean inBackground = AgentRun.reportsInBackground(mode, options);
        JvmEnd.beforeReport(
            new IdleOptions(options, texts, report.explorations(), tool != null, inBackground));
        for (FeatureModule feature : FeatureModules.all()) {
          feature.onStarted(report);
        }
      }
    } catch (OptionException | SuppressionException e) {
      StandardError.say("detection is off: " + e.getMessage() + ".");
      FailedStart.record(argument, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      StandardError.say("detection is off: the directory of redflag run is gone (" + e + ").");
      FailedStart.record(argument, e.toString());
    }
  }

  private static void refuseTrainingRun() throws OptionException {
    String refusal = ClassArchiveFlags.refusal(ModuleAccess.jvmArguments());
    if (refusal != null) {
      throw new OptionException(refusal);
    }
  }

  private static AgentMode mode(Options options, Map<Option, String> texts) throws IOException {
    for (FeatureModule feature : FeatureModules.all()) {
      AgentMode mode = feature.mode(options, texts);
      if (mode != null) {
        return mode;
      }
    }
    return new FullMode(options);
  }

  private static BuildToolMark.@Nullable Role buildToolRole() {
    return BuildTools.roleOf(
        System.getProperty("sun.java.command", ""), System.getProperty("java.class.path", ""));
  }
}
