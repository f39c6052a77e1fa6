import java.util.*;

/** A hundred threads write two fields, and one checks that it never sees only the first write. */
public class ManyThreads {
  static volatile int a;
  static volatile int b;

  public static void main(String[] args) throws Exception {
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 99; i++) {
      threads.add(
          new Thread(
              () -> {
                a = 1;
                b = -1;
              }));
    }
    threads.add(
        new Thread(
            () -> {
              if (!((a == 0 && b == 0) || (a == 1 && b == -1)))
                throw new AssertionError("half a write");
            }));
    threads.forEach(Thread::start);
    for (Thread thread : threads) thread.join();
  }
}
