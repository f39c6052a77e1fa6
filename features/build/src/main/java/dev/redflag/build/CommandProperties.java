package dev.redflag.build;

import dev.redflag.deep.PrintedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Repeats the properties of a build's command line in a command that is printed. */
public final class CommandProperties {
  private CommandProperties() {}

  /**
   * Returns one argument for each property, given a flag such as -D. A value that could be a secret
   * becomes a placeholder.
   */
  public static List<String> of(String flag, Map<String, String> properties) {
    List<String> words = new ArrayList<>();
    new TreeMap<>(properties)
        .forEach(
            (name, value) -> {
              boolean isOwnFlag =
                  name.startsWith("redflag.") && (value.isEmpty() || value.equals("true"));
              words.add(isOwnFlag ? flag + name : PrintedValues.assignment(flag, name, value));
            });
    return words;
  }
}
