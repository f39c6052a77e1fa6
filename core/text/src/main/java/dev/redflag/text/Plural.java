package dev.redflag.text;

import java.util.Locale;

/** Writes counts with the right form of their noun. */
public final class Plural {
  private Plural() {}

  /** Returns, for example, {@code 1 run}, {@code 2 runs} or {@code 2 classes}. */
  public static String of(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : noun.endsWith("s") ? "es" : "s");
  }

  /**
   * Formats a text in the root locale. A suffix in braces after a noun, as in {@code "%,d run{s}"},
   * is dropped if the number before the noun is 1.
   */
  @SuppressWarnings("AnnotateFormatMethod") // this module has no dependencies
  public static String format(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments)
        .replaceAll("(?<![\\d,.])(1 \\p{L}+)\\{e?s\\}", "$1")
        .replaceAll("\\{(e?s)\\}", "$1");
  }
}
