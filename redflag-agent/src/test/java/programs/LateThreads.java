package programs;

import com.google.gson.JsonArray;
import dev.redflag.runtime.race.Stacks;

/** Many threads use up the budget for stack traces, and then two new ones race. */
public final class LateThreads {
  static int counter;

  public static void main(String[] args) throws InterruptedException {
    while (Stacks.skipped() < 1_000) {
      Thread thread = new Thread(() -> descend(500));
      thread.start();
      thread.join();
    }
    Thread first = new Thread(LateThreads::count);
    Thread second = new Thread(LateThreads::count);
    first.start();
    second.start();
    first.join();
    second.join();
  }

  static void count() {
    increment();
  }

  static void increment() {
    counter++;
  }

  static void descend(int depth) {
    if (depth > 0) {
      descend(depth - 1);
    } else {
      JsonArray array = new JsonArray();
      array.add("element");
      array.toString();
    }
  }
}
