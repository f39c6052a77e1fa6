package dev.redflag.explore.search;

import dev.redflag.explore.runtime.strategy.Stalling.Moment;
import dev.redflag.explore.runtime.strategy.Strategy;
import org.jspecify.annotations.Nullable;

/**
 * One schedule that a search has chosen.
 *
 * @param moment where a thread stalls; null unless the kind is {@link Kind#STALL}
 */
record Attempt(Kind kind, Plan plan, Strategy strategy, @Nullable Moment moment) {
  enum Kind {
    ORDINARY,
    /** It has no preemptions, and shows the moments at which a thread can stall. */
    SURVEY,
    /**
     * One thread is late. That is not normal even if it passes, so the search learns nothing from
     * it, and its data races do not count.
     */
    STALL
  }

  boolean isOrdinary() {
    return kind == Kind.ORDINARY;
  }
}
