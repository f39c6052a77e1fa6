import java.util.concurrent.*;

/** A thread waits inside compute for a value whose creator must first grow the map. */
public class GrowingMap {
  public static void main(String[] args) throws Exception {
    ConcurrentMap<Integer, CompletableFuture<Integer>> values = new ConcurrentHashMap<>();
    Runnable fill =
        () -> {
          for (int i = 0; i < Integer.parseInt(args[0]); i++) {
            CompletableFuture<Integer> mine = new CompletableFuture<>();
            values.compute(i, (key, old) -> old != null && old.join() != null ? old : mine);
            mine.complete(i);
          }
        };
    Thread other = new Thread(fill, "other");
    other.start();
    fill.run();
    other.join();
  }
}
