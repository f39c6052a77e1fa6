import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Two threads share each class whose name starts with Yes, and none of the others. */
public class Shapes {
  static class YesRegistry {
    static final Map<String, String> NAMES = new ConcurrentHashMap<>();
  }

  static class YesContext {
    final Map<String, String> values = new ConcurrentHashMap<>();
  }

  static class YesClassLock {
    private static final List<Object> ALL = new ArrayList<>();
    final Object id = new Object();

    void register() {
      synchronized (YesClassLock.class) {
        ALL.add(id);
      }
    }
  }

  static class YesReference {
    private final AtomicInteger hits = new AtomicInteger();

    Runnable task() {
      return hits::incrementAndGet;
    }
  }

  /** Kotlin compiles a lambda in this form. */
  static class YesStaticBody {
    private final AtomicInteger hits = new AtomicInteger();

    static void hit(YesStaticBody self) {
      self.hits.incrementAndGet();
    }
  }

  static class YesHandle {
    volatile int state;
  }

  static class YesBase {
    final AtomicInteger hits = new AtomicInteger();
  }

  static class Middle extends YesBase {}

  static class Leaf extends Middle {
    void hit() {
      hits.incrementAndGet();
    }
  }

  static class OwnInstances {
    private static String prefix = "hit";
    private int hits;

    synchronized String hit() {
      return prefix + hits++;
    }
  }

  public static void main(String[] args) throws Exception {
    YesContext context = new YesContext();
    Runnable reference = new YesReference().task();
    YesStaticBody body = new YesStaticBody();
    YesHandle node = new YesHandle();
    VarHandle state = MethodHandles.lookup().findVarHandle(YesHandle.class, "state", int.class);
    Leaf leaf = new Leaf();
    Runnable work =
        () -> {
          YesRegistry.NAMES.put("a", "b");
          context.values.put("a", "b");
          new YesClassLock().register();
          reference.run();
          YesStaticBody.hit(body);
          state.getAndAdd(node, 1);
          leaf.hit();
          new OwnInstances().hit();
        };
    Thread one = new Thread(work);
    Thread other = new Thread(work);
    one.start();
    other.start();
    one.join();
    other.join();
  }
}
