// fork: alone
package dev.redflag.corpus.norace.arrays;

import dev.redflag.invisible.Barrier;

/** A method fills an array by a short one; another one waits for what never comes. */
public class PollsForever {
  static final int[] filled = new int[40];
  static final int[] told = new int[1];
  static final int[] turns = new int[1];
  static volatile boolean ready;

  private static void put(int[] to, int at, int value) {
    to[at] = value;
  }

  private static int get(int[] from, int at) {
    return from[at];
  }

  static void fill() {
    for (int at = 0; at < filled.length; at++) {
      put(filled, at, at);
    }
  }

  static void poll() {
    int turn = 0;
    while (get(told, 0) == 0) {
      put(turns, 0, turn++);
    }
  }

  public static void main(String[] args) {
    Barrier.prepare();
    Thread polling =
        new Thread(
            () -> {
              fill();
              ready = true;
              poll();
            },
            "polling");
    polling.setDaemon(true);
    polling.start();
    while (!ready) {
      Thread.onSpinWait();
    }
    Barrier.awaitCount(turns, 20_000);
    System.out.println(filled[20]);
  }
}
