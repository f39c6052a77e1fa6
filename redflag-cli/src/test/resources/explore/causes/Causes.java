import engine.Engine;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;

/** Failures whose cause is easy to misplace. A comment marks each line that a test looks for. */
public class Causes {
  static volatile String driver;
  static final AtomicReference<String> CODEC = new AtomicReference<>();
  static final Map<String, String> OWNERS = new ConcurrentHashMap<>();

  static int driver() {
    if (driver == null) {
      driver = null;
      driver = "plain"; // field
    }
    return driver.length();
  }

  static int codec() {
    if (CODEC.get() == null) {
      CODEC.set(null);
      CODEC.set("plain"); // reference
    }
    return CODEC.get().length();
  }

  static int owner() {
    if (!OWNERS.containsKey("door")) {
      OWNERS.clear();
      OWNERS.put("door", "me"); // map
    }
    return OWNERS.get("door").length();
  }

  public static void main(String[] args) throws Exception {
    switch (args[0]) {
      case "field" -> both(Causes::driver, Causes::driver);
      case "reference" -> both(Causes::codec, Causes::codec);
      case "map" -> both(Causes::owner, Causes::owner);
      case "monitor" -> both(Engine::boot, () -> Engine.Plugins.count());
      default -> both(Engine::label, () -> String.valueOf(Engine.Labels.FIRST));
    }
  }

  static void both(Runnable first, Runnable second) throws Exception {
    FutureTask<Void> one = new FutureTask<>(first, null);
    FutureTask<Void> two = new FutureTask<>(second, null);
    new Thread(one, "one").start();
    new Thread(two, "two").start();
    one.get();
    two.get();
  }
}
