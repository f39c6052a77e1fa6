package dev.redflag.agent.options;

import dev.redflag.instrument.config.Optimization;
import dev.redflag.instrument.config.Pruning;
import java.util.HashSet;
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

  static ScheduleOptions of(OptionValues values) {
    return new ScheduleOptions(
        values.isOn(Option.PREDICT), values.isOn(Option.DEADLOCKS), values.isOn(Option.ATOMICITY));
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
