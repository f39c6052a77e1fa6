package hot;

import dev.redflag.invisible.Turns;
import java.lang.reflect.Field;
import sun.misc.Unsafe;

/** The project's code, which uses {@link Library} until its sites are hot. */
public class Owners {
  static final int HOT = 20_000;
  static final Object LOCK = new Object();

  public static void main(String[] args) throws Exception {
    Turns.begin();
    LateStore.prepare();
    if (args[0].equals("project")) {
      projectWrites();
    } else {
      storeArrivesLate(args[0]);
    }
    System.out.println("done");
  }

  /** The library writes the element again in the same epoch, with a permit before and after. */
  static void projectWrites() throws InterruptedException {
    int[] values = new int[600];
    Thread other = start(() -> Library.put(values, 7));
    for (int i = 0; i < HOT; i++) {
      Library.put(values, 100 + i % 500);
    }
    values[7] = 2;
    for (int i = 0; i < HOT; i++) {
      Library.put(values, i % 600);
    }
    Turns.next();
    other.join();
  }

  /** The owner's last store lands only after the new owner has checked its read. */
  static void storeArrivesLate(String next) throws InterruptedException {
    Library shared = new Library();
    Library stored = new Library();
    Thread other =
        start(
            () -> {
              synchronized (LOCK) {
                if (next.equals("release")) {
                  Turns.keep(shared.get());
                  LateStore.copyWords(stored, shared);
                }
              }
              if (!next.equals("release")) {
                shared.set();
              }
              if (next.equals("end")) {
                LateStore.copyWords(stored, shared);
              }
            });
    for (int i = 0; i < HOT; i++) {
      synchronized (LOCK) {
        shared.set();
      }
    }
    stored.set();
    Turns.next();
    other.join();
  }

  static Thread start(Runnable step) {
    Thread thread =
        new Thread(
            () -> {
              Turns.await(1);
              step.run();
            });
    thread.start();
    return thread;
  }
}

/** Is not instrumented, and does what a plain store of the former owner would do. */
class LateStore {
  private static Unsafe unsafe;

  /** Loads all that it needs, so that the copy neither allocates nor synchronizes. */
  static void prepare() throws ReflectiveOperationException {
    Field field = Unsafe.class.getDeclaredField("theUnsafe");
    field.setAccessible(true);
    unsafe = (Unsafe) field.get(null);
    copyWords(new Library(), new Library());
  }

  static void copyWords(Library from, Library to) {
    for (long offset = 16; offset <= 24; offset += 8) {
      long word = unsafe.getLong(from, offset);
      if (word != 0) {
        unsafe.putLong(to, offset, word);
      }
    }
  }
}
