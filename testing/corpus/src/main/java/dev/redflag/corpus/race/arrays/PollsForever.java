// variable: int[]
// fork: alone
package dev.redflag.corpus.race.arrays;

import dev.redflag.invisible.Barrier;

/** A method fills an array by a short one, and then waits for what never comes: it is not left. */
public class PollsForever {
  static final int[] filled = new int[40];
  static final int[] told = new int[1];
  static final int[] turns = new int[1];

  private static void put(int[] to, int at, int value) {
    to[at] = value; // label: write
  }

  private static int get(int[] from, int at) {
    return from[at];
  }

  static void fillAndPoll() {
    for (int at = 0; at < filled.length; at++) {
      put(filled, at, at);
    }
    int turn = 0;
    while (get(told, 0) == 0) {
      put(turns, 0, turn++);
    }
  }

  public static void main(String[] args) {
    Barrier.prepare();
    Thread polling = new Thread(PollsForever::fillAndPoll, "polling");
    polling.setDaemon(true);
    polling.start();
    Barrier.awaitCount(turns, 20_000);
    System.out.println(filled[20]); // race with: write
  }
}
