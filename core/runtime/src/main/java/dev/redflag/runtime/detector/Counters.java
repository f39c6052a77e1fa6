package dev.redflag.runtime.detector;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Builds the statistics of a detector: a name, its value, and so on. */
@NullMarked
public final class Counters {
  private String[] pairs;

  /** Starts with some names and values, or with none. */
  public Counters(String... first) {
    pairs = first;
  }

  /** Appends a counter. Its value is a number or a text. */
  public Counters add(String name, Object value) {
    pairs = Arrays.copyOf(pairs, pairs.length + 2);
    pairs[pairs.length - 2] = name;
    pairs[pairs.length - 1] = value.toString();
    return this;
  }

  /** Returns the names and values. */
  public String[] toArray() {
    return pairs;
  }
}
