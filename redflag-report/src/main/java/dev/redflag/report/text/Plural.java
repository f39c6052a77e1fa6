package dev.redflag.report.text;

import org.jspecify.annotations.NullMarked;

/** Numbers with their nouns. */
@NullMarked
public final class Plural {
  private Plural() {}

  /** Returns "1 finding" or "2 findings", for a noun whose plural ends in "s". */
  public static String of(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
