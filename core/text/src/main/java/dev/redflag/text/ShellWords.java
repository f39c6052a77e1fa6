package dev.redflag.text;

import java.io.File;
import java.util.List;
import java.util.stream.Collectors;

/** Writes commands that users can paste into their shell. */
public final class ShellWords {
  private ShellWords() {}

  public static String join(List<String> words) {
    return words.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
  }

  /** Returns a word in quotes if the shell would otherwise change it. */
  public static String quote(String word) {
    if (File.separatorChar == '\\') {
      return word.matches("[\\w@+=:,./\\\\$-]+") ? word : '"' + word.replace("\"", "\\\"") + '"';
    }
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
