package dev.redflag.report.text;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.report.file.OldSentences;
import dev.redflag.runtime.race.Accuracy;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The warnings that a detector gives for a whole object or array. Their two accesses may be to
 * different variables.
 */
@NullMarked
final class CoarseWarnings {

  private CoarseWarnings() {}

  /**
   * Returns what the earlier access of such a warning is known to have accessed, or null if the
   * finding is about one variable.
   */
  static @Nullable String earlierLocation(Finding finding) {
    if (!Accuracy.isCoarse(finding.accuracy())
        && !OldSentences.isOfHotSite(finding.context().doubt())) {
      return null;
    }
    return switch (finding.kind()) {
      case FIELD -> "some field of the same object";
      case ARRAY -> "some element of the same " + finding.variable();
      case STATIC, OBJECT, DEADLOCK, ATOMICITY -> null;
    };
  }
}
