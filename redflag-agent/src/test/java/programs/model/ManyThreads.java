package programs.model;

import java.util.ArrayList;
import java.util.List;

/** Runs threads one after the other and keeps them, as a list of finished workers would. */
public class ManyThreads {
  static int count;

  public static void main(String[] args) throws Exception {
    List<Thread> ended = new ArrayList<>();
    for (int i = 0; i < 3000; i++) {
      Thread thread = new Thread(() -> count++);
      thread.start();
      thread.join();
      ended.add(thread);
    }
    System.out.println(count + " of " + ended.size());
  }
}
