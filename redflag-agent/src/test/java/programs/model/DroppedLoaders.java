package programs.model;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.Cleaner;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Runs plug-ins in loaders of their own after other work, and expects each to be collected. */
public final class DroppedLoaders {
  private static final int COLLECTIONS = 5;

  private DroppedLoaders() {}

  /** Accesses a field. */
  public static class Counting implements Runnable {
    int runs;

    @Override
    public void run() {
      runs++;
    }
  }

  /** Is a JDK object with a model, has static state, and takes a monitor. */
  public static class Listing extends ArrayList<String> implements Runnable {
    private static final long serialVersionUID = 1;
    static final int[] RUNS = new int[1];

    @Override
    public synchronized void run() {
      add("run");
      RUNS[0]++;
    }
  }

  /** Starts a thread, whose creation Redflag remembers. */
  public static class Starting implements Runnable {
    volatile int runs;

    @Override
    public void run() {
      try {
        inThread(() -> runs = 1);
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Defines one class itself. */
  private static final class Loader extends ClassLoader {
    Class<?> define(Class<?> model) throws IOException {
      String file = "/" + model.getName().replace('.', '/') + ".class";
      try (InputStream in = model.getResourceAsStream(file)) {
        byte[] bytes = in.readAllBytes();
        return defineClass(model.getName(), bytes, 0, bytes.length);
      }
    }
  }

  /** Runs a task in a new thread, and waits for it. */
  public static void inThread(Runnable task) throws InterruptedException {
    Thread thread = new Thread(task);
    thread.start();
    thread.join();
  }

  private static WeakReference<ClassLoader> runOnce(Class<?> plugin) throws Exception {
    Loader loader = new Loader();
    inThread((Runnable) loader.define(plugin).getConstructor().newInstance());
    return new WeakReference<>(loader);
  }

  /** Collects, and lets the JDK's cleaner catch up, as a pause between two collections does. */
  private static void collect() throws Exception {
    Cleaner cleaner =
        (Cleaner)
            Class.forName("jdk.internal.ref.CleanerFactory").getMethod("cleaner").invoke(null);
    CountDownLatch cleaned = new CountDownLatch(1);
    cleaner.register(new Object(), cleaned::countDown);
    System.gc();
    cleaned.await();
  }

  public static void main(String[] args) throws Exception {
    for (int i = 0; i < 1_000; i++) {
      inThread(new Counting());
    }
    for (Class<?> plugin : List.of(Counting.class, Listing.class, Starting.class)) {
      WeakReference<ClassLoader> loader = runOnce(plugin);
      for (int i = 0; i < COLLECTIONS && !loader.refersTo(null); i++) {
        collect();
      }
      if (!loader.refersTo(null)) {
        throw new AssertionError(plugin.getName());
      }
    }
  }
}
