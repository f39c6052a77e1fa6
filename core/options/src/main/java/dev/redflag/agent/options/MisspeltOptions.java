package dev.redflag.agent.options;

import dev.redflag.text.Spelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Finds system properties and environment variables that look like a misspelt option. Other names
 * with our prefix are left alone, because builds and scripts use them for their own purposes.
 */
@NullMarked
public final class MisspeltOptions {
  private MisspeltOptions() {}

  /** Returns one sentence for each name that is close to that of an option. */
  public static List<String> among(Collection<String> properties, Collection<String> variables) {
    List<String> sentences = new ArrayList<>();
    check("system property", properties, "redflag.", Option::property, sentences);
    check("environment variable", variables, "REDFLAG_", Option::variable, sentences);
    return sentences;
  }

  private static void check(
      String kind,
      Collection<String> names,
      String prefix,
      Function<Option, String> spelling,
      List<String> to) {
    List<String> known = new ArrayList<>(List.of("version", "VERSION")); // not typos of "session"
    for (Option option : Option.values()) {
      known.add(spelling.apply(option).substring(prefix.length()));
    }
    for (String name : names) {
      String typed = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
      String meant =
          (typed.isEmpty() || known.contains(typed)) ? null : Spelling.closest(typed, known);
      if (meant != null) {
        to.add("the " + kind + " " + name + " has no effect. Did you mean " + prefix + meant + "?");
      }
    }
  }
}
