import org.junit.platform.engine.support.store.NamespacedHierarchicalStore;

/** Two keys share a bin of the store's map, and the value of one is computed from the other's. */
public class JunitStore {
  public static void main(String[] arguments) throws InterruptedException {
    NamespacedHierarchicalStore<String> store = new NamespacedHierarchicalStore<>(null);
    Runnable fill =
        () -> store.computeIfAbsent("n", "Aa", key -> store.computeIfAbsent("n", "BB", k -> "7"));
    Together.run(fill, fill);
  }
}
