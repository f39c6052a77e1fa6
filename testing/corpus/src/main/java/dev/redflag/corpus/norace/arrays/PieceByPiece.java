package dev.redflag.corpus.norace.arrays;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;

/**
 * Methods that a loop calls write and read an array element after element: each thread its own
 * part, up to the elements beside those of the other, and then, behind a lock, the other's.
 */
public class PieceByPiece {
  static final byte[] bytes = new byte[40];
  static final Object lock = new Object();

  private static void put(byte[] to, int at, int word) {
    to[at] = (byte) (word >> 8);
    to[at + 1] = (byte) word;
  }

  private static int word(byte[] from, int at) {
    return (from[at] & 0xff) << 8 | from[at + 1] & 0xff;
  }

  static void fill(byte[] to, int start, int end) {
    for (int at = start; at < end; at += 2) {
      put(to, at, at * at);
    }
  }

  /** Ends by an exception where the array does. */
  static int sum(byte[] from, int start) {
    int sum = 0;
    for (int at = start; ; at += 2) {
      sum += word(from, at);
    }
  }

  static void sumOf(int start) {
    try {
      sum(bytes, start);
    } catch (ArrayIndexOutOfBoundsException e) {
      bytes[start]++;
    }
  }

  public static void main(String[] args) throws Exception {
    Threads.run(
        () -> {
          synchronized (lock) {
            fill(bytes, 20, 40);
            sumOf(20);
          }
          Barrier.signal(1);
        },
        () -> {
          fill(bytes, 0, 20);
          Barrier.await(1);
          synchronized (lock) {
            sumOf(0);
            fill(bytes, 0, 40);
          }
        });
  }
}
