package dev.redflag.agent.options;

import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.instrument.config.Pruning;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The options that look beyond the observed schedule.
 *
 * @param predict whether races of other schedules are reported
 * @param deadlocks whether lock-order cycles and deadlocks are reported
 * @param atomicity whether check-then-act on thread-safe containers is reported
 */
@NullMarked
public record ScheduleOptions(boolean predict, boolean deadlocks, boolean atomicity) {
  /** The optimizations that leave out no access that another thread could depend on. */
  private static final Set<Optimization> SAFE_FOR_PREDICTION =
      Set.of(
          Optimization.LOCAL_OBJECTS, Optimization.SINGLE_THREAD, Optimization.COMPILER_DIRECTIVES);

  static ScheduleOptions of(Map<Option, String> texts) throws OptionException {
    String detector = texts.getOrDefault(Option.DETECTOR, DetectorCatalog.DEFAULT);
    for (Option option : List.of(Option.PREDICT, Option.DEADLOCKS, Option.ATOMICITY)) {
      if (Options.flag(option, texts) && !detector.equals(DetectorCatalog.DEFAULT)) {
        throw new OptionException(
            "option '"
                + option.key()
                + "' requires the default detector, but the detector is '"
                + detector
                + "'");
      }
    }
    boolean predict = Options.flag(Option.PREDICT, texts);
    if (predict && FastOptions.isFast(texts.getOrDefault(Option.MODE, "precise"))) {
      throw new OptionException(
          "option 'predict' needs every access, so it cannot be used in fast mode");
    }
    if (predict && texts.containsKey(Option.PAIRS)) {
      throw new OptionException(
          "option 'predict' needs every access, so it cannot be used with option 'pairs'");
    }
    return new ScheduleOptions(
        predict, Options.flag(Option.DEADLOCKS, texts), Options.flag(Option.ATOMICITY, texts));
  }

  /** Returns whether any of the options is on. */
  public boolean any() {
    return predict || deadlocks || atomicity;
  }

  /** Returns the optimizations that may stay on. */
  Pruning restrict(Pruning pruning) {
    if (!predict) {
      return pruning;
    }
    Set<Optimization> kept = new HashSet<>(pruning.optimizations());
    kept.retainAll(SAFE_FOR_PREDICTION);
    return new Pruning(kept);
  }
}
