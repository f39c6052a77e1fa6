package dev.redflag.instrument.config;

import dev.redflag.text.Glob;
import java.util.ArrayList;
import java.util.List;

/**
 * A list of patterns on fully qualified class names, {@code a.b.*:c.?d}: an asterisk stands for any
 * number of characters, dots included, a question mark for one.
 */
public final class NamePattern {
  private final List<String> patterns;

  /** For each pattern, a text that all its matches contain, which is quicker to look for. */
  private final String[] literals;

  /** Which patterns {@link #selects} has seen a class for. Guarded by itself. */
  private final boolean[] matched;

  private NamePattern(List<String> patterns) {
    this.patterns = patterns;
    this.matched = new boolean[patterns.size()];
    this.literals = new String[patterns.size()];
    for (int i = 0; i < literals.length; i++) {
      literals[i] = firstLiteral(patterns.get(i));
    }
  }

  private static String firstLiteral(String pattern) {
    int from = pattern.startsWith("*") ? 1 : 0;
    int to = from;
    while (to < pattern.length() && pattern.charAt(to) != '*' && pattern.charAt(to) != '?') {
      to++;
    }
    return pattern.substring(from, to);
  }

  /** Parses patterns separated by colons; empty ones are dropped. */
  public static NamePattern of(String list) {
    List<String> patterns = new ArrayList<>();
    for (String pattern : list.split(":")) {
      String trimmed = pattern.trim();
      if (!trimmed.isEmpty()) {
        patterns.add(trimmed);
      }
    }
    return new NamePattern(List.copyOf(patterns));
  }

  /** Returns the patterns that begin with one of the prefixes. */
  NamePattern startingWith(String[] prefixes) {
    List<String> chosen = new ArrayList<>();
    for (String pattern : patterns) {
      for (String prefix : prefixes) {
        if (pattern.startsWith(prefix)) {
          chosen.add(pattern);
        }
      }
    }
    return new NamePattern(List.copyOf(chosen));
  }

  /** Returns true if this word is the only pattern. */
  boolean matchesOnly(String word) {
    return patterns.size() == 1 && patterns.get(0).equals(word);
  }

  /** Returns true if one pattern is exactly this name, and notes that pattern. */
  boolean selectsExactly(String name) {
    return patterns.contains(name) && selects(name);
  }

  boolean isEmpty() {
    return patterns.isEmpty();
  }

  /** Whether one of the patterns matches the whole name. */
  boolean matches(String name) {
    for (int i = 0; i < patterns.size(); i++) {
      if (name.contains(literals[i]) && Glob.matches(patterns.get(i), name)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns true if a user's pattern selects the class, and notes every pattern that does. A
   * pattern without wildcards also selects the package of that name, with its subpackages.
   */
  public boolean selects(String className) {
    boolean selected = false;
    for (int i = 0; i < matched.length; i++) {
      String pattern = patterns.get(i);
      boolean inPackage =
          className.startsWith(pattern)
              && (pattern.endsWith(".") || className.startsWith(".", pattern.length()));
      if (inPackage || Glob.matches(pattern, className)) {
        selected = true;
        synchronized (matched) {
          matched[i] = true;
        }
      }
    }
    return selected;
  }

  /** Returns the patterns that have selected no class so far. */
  public List<String> unmatched() {
    List<String> unmatched = new ArrayList<>();
    synchronized (matched) {
      for (int i = 0; i < matched.length; i++) {
        if (!matched[i]) {
          unmatched.add(patterns.get(i));
        }
      }
    }
    return unmatched;
  }
}
