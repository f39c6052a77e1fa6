package dev.redflag.text;

import org.jspecify.annotations.Nullable;

/** Suggests the name that a misspelt one probably stands for. */
public final class Spelling {
  private static final int MAX_EDITS = 2;
  private static final int MAX_LENGTH = 500;

  private Spelling() {}

  /** Returns the most similar of the names, or null if none is similar. Case is ignored. */
  public static @Nullable String closest(String typed, Iterable<String> names) {
    if (typed.length() > MAX_LENGTH) {
      return null;
    }
    String closest = null;
    int fewest = Math.min(MAX_EDITS, (typed.length() + 2) / 4) + 1;
    for (String name : names) {
      if (Math.abs(name.length() - typed.length()) < fewest) {
        int edits = edits(typed, name);
        if (edits < fewest) {
          fewest = edits;
          closest = name;
        }
      }
    }
    return closest;
  }

  /** Returns {@code " (did you mean 'x'?)"}, or an empty string if no name is similar. */
  public static String hint(String typed, Iterable<String> names) {
    String closest = closest(typed, names);
    return closest == null ? "" : " (did you mean " + Excerpt.quoted(closest) + "?)";
  }

  /** Counts insertions, deletions, replacements and swaps of adjacent characters. */
  private static int edits(String from, String to) {
    int[] older = new int[to.length() + 1];
    int[] previous = new int[to.length() + 1];
    int[] row = new int[to.length() + 1];
    for (int j = 0; j < row.length; j++) {
      row[j] = j;
    }
    for (int i = 1; i <= from.length(); i++) {
      int[] reused = older;
      older = previous;
      previous = row;
      row = reused;
      row[0] = i;
      for (int j = 1; j < row.length; j++) {
        int replaced = previous[j - 1] + (same(from, i, to, j) ? 0 : 1);
        row[j] = Math.min(replaced, Math.min(previous[j], row[j - 1]) + 1);
        if (i > 1 && j > 1 && same(from, i, to, j - 1) && same(from, i - 1, to, j)) {
          row[j] = Math.min(row[j], older[j - 2] + 1);
        }
      }
    }
    return row[to.length()];
  }

  private static boolean same(String from, int i, String to, int j) {
    return Character.toLowerCase(from.charAt(i - 1)) == Character.toLowerCase(to.charAt(j - 1));
  }
}
