package dev.redflag.text;

/** Writes counts with the right form of their noun. */
public final class Plural {
  private Plural() {}

  /** Returns, for example, {@code 1 run}, {@code 2 runs} or {@code 2 classes}. */
  public static String of(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : noun.endsWith("s") ? "es" : "s");
  }
}
