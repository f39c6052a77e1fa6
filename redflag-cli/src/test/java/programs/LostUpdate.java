package programs;

import dev.redflag.invisible.Steps;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Two increments that run one after the other, unless the first is held back. */
public final class LostUpdate {
  private static final Map<String, Integer> COUNTS = new ConcurrentHashMap<>();

  private LostUpdate() {}

  private static void increment() {
    int before = COUNTS.getOrDefault("a", 0);
    COUNTS.put("a", before + 1);
  }

  public static void main(String[] args) {
    Thread first =
        new Thread(
            () -> {
              increment();
              Steps.advance();
            });
    first.start();
    Steps.await(1, first);
    increment();
    InTurn.join(first);
    System.exit(2 - COUNTS.get("a"));
  }
}
