import com.google.common.cache.CacheBuilder;
import java.util.Map;

/** google/guava#2743: two computations of one key can wait for each other. */
public class GuavaCache {
  public static void main(String[] args) throws InterruptedException {
    Map<String, String> cache = CacheBuilder.newBuilder().<String, String>build().asMap();
    Runnable load = () -> cache.computeIfAbsent("price", key -> "7");
    Thread other = new Thread(load, "other");
    other.start();
    load.run();
    other.join();
  }
}
