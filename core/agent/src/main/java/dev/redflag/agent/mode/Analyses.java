package dev.redflag.agent.mode;

import dev.redflag.agent.transform.Feature;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Scope;
import dev.redflag.runtime.config.FieldFilter;
import dev.redflag.runtime.detector.Detector;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The analyses of a fully instrumented run that look beyond the observed schedule. */
@NullMarked
public interface Analyses {
  /** Returns the detector that the analyses need, or null if FastTrack will do. */
  @Nullable Detector detector();

  /** Returns the packages whose classes must be initialized before the first hook runs. */
  List<String> runtimePackages();

  /**
   * Returns the feature that requests the hooks of the analyses.
   *
   * @param fields selects the fields that are checked
   */
  Feature feature(Scope scope, FieldFilter fields, Coverage coverage);

  /** Starts the analyses. */
  void start();
}
