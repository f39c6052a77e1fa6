import org.junit.platform.engine.support.store.NamespacedHierarchicalStore;

/** Two threads fill the store with the same values, so that its map grows while one waits. */
public class StoreGrowth {
  public static void main(String[] args) throws Exception {
    NamespacedHierarchicalStore<String> store = new NamespacedHierarchicalStore<>(null);
    Runnable fill =
        () -> {
          for (int i = 0; i < 14; i++)
            store.computeIfAbsent("fixtures", "key" + i, key -> key + " value");
        };
    Thread other = new Thread(fill, "other");
    other.start();
    fill.run();
    other.join();
  }
}
