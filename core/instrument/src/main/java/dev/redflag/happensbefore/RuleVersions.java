package dev.redflag.happensbefore;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The JDK versions for which the built-in rules are meant, as {@code jdk.versions} lists them. */
@NullMarked
public final class RuleVersions {
  private final Map<String, String> ranges = new HashMap<>();

  private RuleVersions(String text) {
    for (String line : text.split("\n", -1)) {
      int space = line.indexOf(' ');
      if (space > 0 && !line.startsWith("#")) {
        ranges.put(line.substring(space).strip(), line.substring(0, space));
      }
    }
  }

  /** Reads the list that comes with Redflag. */
  public static RuleVersions builtIn() {
    return new RuleVersions(RuleSet.resource("/dev/redflag/rules/jdk.versions"));
  }

  /**
   * Returns true if a JDK must have the class, method or point.
   *
   * @param os the name of its operating system, as in the property {@code os.name}
   */
  public boolean requires(String target, int feature, String os) {
    String range = ranges.get(target);
    if (range == null) {
      return true;
    }
    if (range.equals("windows") || range.equals("unix")) {
      return range.equals("windows") == os.startsWith("Windows");
    }
    int dash = range.indexOf('-');
    if (dash < 0) {
      return feature == Integer.parseInt(range);
    }
    return feature >= Integer.parseInt(range.substring(0, dash))
        && (range.endsWith("-") || feature <= Integer.parseInt(range.substring(dash + 1)));
  }
}
