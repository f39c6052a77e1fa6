package app;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import library.Library;

public class App {
  static final Map<String, String> NAMES = new HashMap<>();
  static int racy;
  static int guarded;

  public static void main(String[] args) throws InterruptedException {
    List<String> onlyForTheLibrary = new ArrayList<>(100);
    Runnable work =
        () -> {
          racy++;
          NAMES.put("a", "b");
          Library.count(onlyForTheLibrary);
          Library.locked(() -> guarded++);
        };
    Thread other = new Thread(work);
    other.start();
    work.run();
    other.join();
  }
}
