package programs;

import dev.redflag.invisible.Turn;

/**
 * A thread first uses a class after its hook has retired, and reads what the initializer wrote.
 * That is no race. The later write to {@code racy} is one.
 */
public final class HotInitializer {
  static int racy;

  static final class Table {
    static final int[] VALUES = {1, 2, 3};

    static int[] values() {
      return VALUES;
    }
  }

  public static void main(String[] args) throws InterruptedException {
    Turn.init();
    Thread late =
        new Thread(
            () -> {
              Turn.await(1);
              System.out.println(Table.values()[1] + racy);
            });
    late.start();
    for (int i = 0; i < 10_000; i++) {
      Table.values();
    }
    racy = 1;
    Turn.give(1);
    late.join();
  }
}
