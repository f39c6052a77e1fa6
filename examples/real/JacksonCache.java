import com.fasterxml.jackson.databind.util.LRUMap;

/** FasterXML/jackson-databind#503: {@code get} reorders the cache, but takes only a read lock. */
public class JacksonCache {
  public static void main(String[] args) throws InterruptedException {
    LRUMap<String, Integer> cache = new LRUMap<>(4, 16);
    cache.put("a", 1);
    cache.put("b", 2);
    cache.put("c", 3);
    Thread other = new Thread(() -> cache.get("a"), "other");
    other.start();
    cache.get("b");
    other.join();
  }
}
