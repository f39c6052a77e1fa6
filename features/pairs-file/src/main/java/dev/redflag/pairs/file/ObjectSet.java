package dev.redflag.pairs.file;

import java.util.BitSet;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The objects that a site may access. Each number stands for some allocation sites, and has a
 * meaning only among the sites of one variable.
 */
@NullMarked
public final class ObjectSet {
  /** The set of a site that may access every object of its variable. */
  public static final ObjectSet ANY = new ObjectSet(new BitSet());

  /** Numbers are less than this, which bounds the memory that a damaged file can claim. */
  public static final int LIMIT = 1 << 16;

  /** Empty only in {@link #ANY}. */
  private final BitSet numbers;

  private ObjectSet(BitSet numbers) {
    this.numbers = numbers;
  }

  /** Returns the set of these numbers, of which there must be at least one. */
  public static ObjectSet of(BitSet numbers) {
    if (numbers.isEmpty() || numbers.length() > LIMIT) {
      throw new IllegalArgumentException("no numbers, or one that is too large");
    }
    return new ObjectSet((BitSet) numbers.clone());
  }

  /** Parses ranges such as {@code 0-3,7}. Returns null if the text is malformed. */
  static @Nullable ObjectSet parse(String text) {
    BitSet numbers = new BitSet();
    for (String range : text.split(",", -1)) {
      int dash = range.indexOf('-');
      int first = parseNumber(dash < 0 ? range : range.substring(0, dash));
      int last = dash < 0 ? first : parseNumber(range.substring(dash + 1));
      if (first < 0 || last < first || last >= LIMIT) {
        return null;
      }
      numbers.set(first, last + 1);
    }
    return new ObjectSet(numbers);
  }

  private static int parseNumber(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  /** Whether the site may access every object of its variable. */
  public boolean isAny() {
    return numbers.isEmpty();
  }

  /** Whether one object may be in both sets. */
  public boolean intersects(ObjectSet other) {
    return isAny() || other.isAny() || numbers.intersects(other.numbers);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ObjectSet set && numbers.equals(set.numbers);
  }

  @Override
  public int hashCode() {
    return numbers.hashCode();
  }

  /** Returns the numbers as ranges, such as {@code 0-3,7}. */
  @Override
  public String toString() {
    StringJoiner text = new StringJoiner(",");
    int first = numbers.nextSetBit(0);
    while (first >= 0) {
      int end = numbers.nextClearBit(first);
      text.add(end == first + 1 ? Integer.toString(first) : first + "-" + (end - 1));
      first = numbers.nextSetBit(end);
    }
    return text.toString();
  }
}
