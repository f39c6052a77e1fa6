import java.util.Map;
import org.springframework.util.ConcurrentReferenceHashMap;

/** spring-projects/spring-framework#35944: a mapping function runs under a segment's lock. */
public class SpringCompute {
  public static void main(String[] arguments) throws InterruptedException {
    Map<String, String> cache = new ConcurrentReferenceHashMap<>();
    Together.run(
        () -> cache.computeIfAbsent("cart", key -> cache.computeIfAbsent("price", inner -> "7")),
        () -> cache.computeIfAbsent("price", key -> cache.computeIfAbsent("cart", inner -> "7")));
  }
}
