package dev.redflag.build;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Repeats the properties of a build's command line in a command that is printed. */
public final class CommandProperties {
  /** Build logs are often public. */
  private static final Pattern SECRET =
      Pattern.compile("(?i)pass|pwd|secret|token|credential|login|auth|key|://[^/]*@");

  private CommandProperties() {}

  /** Returns one argument for each property that does not look secret, given a flag such as -D. */
  public static List<String> of(String flag, Map<String, String> properties) {
    List<String> words = new ArrayList<>();
    new TreeMap<>(properties)
        .forEach(
            (name, value) -> {
              boolean isOurs = name.startsWith("redflag.");
              if (isOurs
                  || name.matches("(it\\.)?test")
                  || !SECRET.matcher(name + '=' + value).find()) {
                words.add(
                    flag
                        + name
                        + ((isOurs && (value.isEmpty() || value.equals("true")))
                            ? ""
                            : '=' + value));
              }
            });
    return words;
  }
}
