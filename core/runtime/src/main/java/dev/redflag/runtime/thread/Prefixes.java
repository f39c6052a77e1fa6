package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;

/** A set of name prefixes. Matching loads no class, so hooks and transformers can use it. */
@NullMarked
public final class Prefixes {
  private final String[] prefixes;

  private Prefixes(String[] prefixes) {
    this.prefixes = prefixes;
  }

  public static Prefixes of(String... prefixes) {
    return new Prefixes(prefixes.clone());
  }

  /** Returns true if a name starts with one of the prefixes. */
  public boolean match(String name) {
    for (String prefix : prefixes) {
      if (name.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }
}
