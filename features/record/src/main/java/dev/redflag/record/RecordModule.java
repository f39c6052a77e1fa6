package dev.redflag.record;

import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.TraceOutput;
import dev.redflag.runtime.detector.Detector;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Registers the option {@code record}. */
@NullMarked
public final class RecordModule implements FeatureModule {
  @Override
  public int rank() {
    return 60;
  }

  @Override
  public @Nullable TraceOutput startTrace(Options options, Detector detector)
      throws OptionException {
    try {
      return options.record() == null
          ? null
          : Recording.begin(detector, options.record(), options.launch());
    } catch (IOException e) {
      throw new OptionException(
          "cannot write the trace '" + options.record() + "' (" + e.getMessage() + ")");
    }
  }
}
