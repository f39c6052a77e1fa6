package dev.redflag.text;

import java.util.HashMap;
import java.util.Map;

/**
 * Matches names against patterns in which {@code *} stands for any characters and {@code ?} for
 * one. It never backtracks: the asterisks cut the pattern into segments, and each segment takes its
 * leftmost occurrence, so the name is scanned once however many asterisks there are.
 */
public final class Glob {
  private Glob() {}

  /** Returns true if the pattern matches the whole name. */
  public static boolean matches(String pattern, String name) {
    int first = pattern.indexOf('*');
    if (first < 0) {
      return pattern.length() == name.length() && occursAt(pattern, 0, name.length(), name, 0);
    }
    int last = pattern.lastIndexOf('*');
    int end = name.length() - (pattern.length() - last - 1);
    if (first > end
        || !occursAt(pattern, 0, first, name, 0)
        || !occursAt(pattern, last + 1, pattern.length(), name, end)) {
      return false;
    }
    int at = first;
    int star = first;
    while (star < last && at >= 0) {
      int next = pattern.indexOf('*', star + 1);
      at =
          next - star <= Long.SIZE
              ? afterShort(pattern, star + 1, next, name, at, end)
              : afterLong(pattern.substring(star + 1, next), name, at, end);
      star = next;
    }
    return at >= 0;
  }

  private static boolean occursAt(String pattern, int from, int to, String name, int at) {
    for (int i = from; i < to; i++) {
      char c = pattern.charAt(i);
      if (c != '?' && c != name.charAt(at + i - from)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the index after the first occurrence of a short segment, or -1. */
  private static int afterShort(String pattern, int from, int to, String name, int start, int end) {
    int length = to - from;
    for (int at = start; at + length <= end; at++) {
      if (occursAt(pattern, from, to, name, at)) {
        return at + length;
      }
    }
    return -1;
  }

  /**
   * Returns the index after the first occurrence of a long segment, or -1. This is the Shift-And
   * algorithm: bit i of the state is set if the last i + 1 characters match the segment's start.
   */
  private static int afterLong(String segment, String name, int start, int end) {
    if (segment.length() > end - start) {
      return -1;
    }
    int top = segment.length() - 1;
    int words = top / Long.SIZE + 1;
    Map<Character, long[]> positions = new HashMap<>();
    for (int i = 0; i <= top; i++) {
      long[] bits = positions.get(segment.charAt(i));
      if (bits == null) {
        bits = new long[words];
        positions.put(segment.charAt(i), bits);
      }
      bits[i / Long.SIZE] |= 1L << (i % Long.SIZE);
    }
    long[] none = new long[words];
    long[] any = positions.getOrDefault('?', none);
    long[] state = new long[words];
    for (int at = start; at < end; at++) {
      long[] same = positions.getOrDefault(name.charAt(at), none);
      long carry = 1;
      for (int w = 0; w < words; w++) {
        long shifted = (state[w] << 1) | carry;
        carry = state[w] >>> (Long.SIZE - 1);
        state[w] = shifted & (same[w] | any[w]);
      }
      if ((state[words - 1] & (1L << (top % Long.SIZE))) != 0) {
        return at + 1;
      }
    }
    return -1;
  }
}
