package dev.redflag.runtime.jdk.objects.effects;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** A cache of one small answer per method number. Zero means that no answer is known yet. */
@NullMarked
public final class MethodAnswers {
  private static final byte[] EMPTY = {};

  /** Written under this object's monitor. A reader that misses an answer computes it again. */
  private volatile byte[] answers = EMPTY;

  MethodAnswers() {}

  /** Returns the answer for a method, or zero. */
  public byte get(int number) {
    byte[] known = answers;
    return number < known.length ? known[number] : 0;
  }

  /** Stores the answer for a method. No other lock is acquired under the monitor. */
  public synchronized void put(int number, byte answer) {
    byte[] known = answers;
    if (number >= known.length) {
      known = Arrays.copyOf(known, Math.max(number + 1, known.length << 1));
    }
    known[number] = answer;
    answers = known;
  }
}
