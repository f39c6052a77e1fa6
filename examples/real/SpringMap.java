import java.util.Map;
import org.springframework.util.ConcurrentReferenceHashMap;

/** spring-projects/spring-framework#35944: a mapping function runs under a segment's lock. */
public class SpringMap {
  private static final Map<String, String> CACHE = new ConcurrentReferenceHashMap<>();

  static void load(String outer, String inner) {
    CACHE.computeIfAbsent(outer, key -> CACHE.computeIfAbsent(inner, other -> "7"));
  }

  public static void main(String[] args) throws InterruptedException {
    Thread other = new Thread(() -> load("price", "cart"), "other");
    other.start();
    load("cart", "price");
    other.join();
  }
}
