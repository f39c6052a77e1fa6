package dev.redflag.agent.options;

import dev.redflag.text.Blanks;
import dev.redflag.text.Excerpt;
import dev.redflag.text.Spelling;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds options by their names as people type them. */
@NullMarked
public final class OptionNames {
  private OptionNames() {}

  /** Returns the option with this name, ignoring case, hyphens and underscores, or null. */
  public static @Nullable Option find(String name) {
    String joined = Blanks.strip(name).replace("-", "").replace("_", "");
    for (Option option : Option.values()) {
      if (option.agentKey().equalsIgnoreCase(joined)) {
        return option;
      }
    }
    return null;
  }

  /** Returns the message for a name that {@link #find} does not know. */
  public static String unknown(String name) {
    List<String> names = new ArrayList<>();
    for (Option option : Option.values()) {
      if (!option.isInternal() && option.isTakenBy(Frontend.AGENT)) {
        names.add(option.agentKey());
      }
    }
    String hint = Spelling.hint(name, names);
    return "unknown option "
        + Excerpt.quoted(name)
        + (hint.isEmpty() ? " (the options are " + String.join(", ", names) + ")" : hint);
  }
}
