package library;

import java.util.List;
import java.util.function.Consumer;

/** A dependency with races of its own, and with a lock that orders its callers. */
public class Library {
  static int calls;

  public static void count(List<String> names) {
    calls++;
    Consumer<String> add = names::add;
    add.accept("a");
  }

  public static synchronized void locked(Runnable work) {
    work.run();
  }
}
