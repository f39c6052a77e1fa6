package dev.redflag.instrument.link;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets the sites of many classes share their names. Unlike {@link String#intern}, it needs no call
 * into the JVM, and it does not guarantee that equal strings become identical.
 */
@NullMarked
public final class SharedStrings {
  /** A direct-mapped cache. Races on it are benign, because strings are immutable. */
  private static final @Nullable String[] RECENT = new String[1 << 13];

  private SharedStrings() {}

  /** Returns an equal string that was seen recently, or else the argument. */
  public static String of(String text) {
    int hash = text.hashCode();
    int slot = (hash ^ (hash >>> 16)) & (RECENT.length - 1);
    String known = RECENT[slot];
    if (known != null && known.equals(text)) {
      return known;
    }
    RECENT[slot] = text;
    return text;
  }
}
