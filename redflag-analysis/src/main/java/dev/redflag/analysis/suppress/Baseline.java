package dev.redflag.analysis.suppress;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.NormalizedNames;
import dev.redflag.analysis.finding.ScheduleFindings;
import dev.redflag.analysis.suppress.Suppression.Kind;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Writes baselines. A baseline names variables and objects, not pairs of accesses, because the
 * pairs that race vary between runs. It names a dependency as a whole, because there even the
 * variables vary.
 */
@NullMarked
public final class Baseline {
  private static final String HEADER = "# Races that were known when this baseline was made.\n";

  private Baseline() {}

  /** Returns the text of a baseline that covers these findings. */
  public static String of(Collection<Finding> findings) {
    return HEADER + String.join("", lines(findings));
  }

  /** Returns the text of an existing baseline, with the lines that these findings need besides. */
  public static String extend(String existing, Collection<Finding> findings) {
    Set<String> lines = lines(findings);
    existing.lines().forEach(line -> lines.remove(line.strip() + "\n"));
    return existing
        + ((existing.isEmpty() || existing.endsWith("\n")) ? "" : "\n")
        + String.join("", lines);
  }

  private static Set<String> lines(Collection<Finding> findings) {
    Set<String> lines = new TreeSet<>();
    for (Finding f : findings) {
      String jar = f.context().jar();
      if (f.context().origin() == Origin.DEPENDENCY && jar != null) {
        lines.add(line(Kind.DEPENDENCY, jar));
      } else if (!f.kind().isRace()) {
        lines.add(
            line(
                f.kind() == Finding.Kind.DEADLOCK ? Kind.DEADLOCK : Kind.ATOMICITY,
                ScheduleFindings.name(f)));
      } else if (ObjectNames.apply(f)) {
        ObjectNames.recorded(f).forEach(name -> lines.add(line(Kind.OBJECT, name)));
      } else {
        lines.add(line(Kind.FIELD, NormalizedNames.className(f.variable())));
      }
    }
    return lines;
  }

  /** Characters with a meaning in the file become {@code ?}, which matches any one character. */
  private static String line(Kind kind, String name) {
    return kind.word() + " " + name.replaceAll("[^\\p{L}\\p{N}_$.@<>\\[\\]+-]", "?") + "\n";
  }
}
