import com.google.common.cache.CacheBuilder;
import java.util.Map;

/** google/guava#2743: two computations of one key deadlock. */
public class GuavaCompute {
  public static void main(String[] arguments) throws InterruptedException {
    Map<String, String> cache = CacheBuilder.newBuilder().<String, String>build().asMap();
    Runnable load = () -> cache.computeIfAbsent("price", key -> "7");
    Together.run(load, load);
  }
}
