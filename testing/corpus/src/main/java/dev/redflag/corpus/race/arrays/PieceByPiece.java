// variable: byte[]
package dev.redflag.corpus.race.arrays;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;

/** Methods that a loop calls write and read an array element after element. */
public class PieceByPiece {
  static final byte[] bytes = new byte[40];

  private static void put(byte[] to, int at, int word) {
    to[at] = (byte) (word >> 8); // label: high; race with: high
    to[at + 1] = (byte) word; // label: low; race with: low
  }

  private static int word(byte[] from, int at) {
    int high = from[at] & 0xff; // race with: high
    return high << 8 | from[at + 1] & 0xff; // race with: low
  }

  static void fill(byte[] to, int end) {
    for (int at = 0; at < end; at += 2) {
      put(to, at, at * at);
    }
  }

  static int sum(byte[] from, int start) {
    int sum = 0;
    for (int at = start; at < from.length; at += 2) {
      sum += word(from, at);
    }
    return sum;
  }

  public static void main(String[] args) throws Exception {
    Threads.run(
        () -> {
          fill(bytes, 32);
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          sum(bytes, 20); // as far as was written, and further on
          put(bytes, 10, 7);
        });
  }
}
