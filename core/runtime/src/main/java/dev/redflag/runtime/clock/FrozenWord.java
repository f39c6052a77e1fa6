package dev.redflag.runtime.clock;

import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * The read word of a frozen location. It is a shared read word whose ticket selects a further read
 * in each thread's private plane. A {@link ReaderMark} never sets the top bit.
 *
 * <pre>
 *   63 62            42 41 40          31 30               0
 *  +--+----------------+--+--------------+------------------+
 *  |1 |       0        |1 |      0       |      ticket      |
 *  +--+----------------+--+--------------+------------------+
 * </pre>
 */
@NullMarked
public final class FrozenWord {
  private static final long FIRST = Long.MIN_VALUE | Epoch.SHARED;

  private FrozenWord() {}

  /** Returns the read word with a ticket. */
  public static long of(int ticket) {
    return FIRST | ticket;
  }

  /** Returns true if a read word is frozen. */
  @ForceInline
  public static boolean isFrozen(long readWord) {
    return (readWord & FIRST) == FIRST;
  }

  /** Returns the ticket of a frozen read word. */
  @ForceInline
  public static int ticket(long readWord) {
    return (int) readWord;
  }
}
