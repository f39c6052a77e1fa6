package programs;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Runs a read 200 times in a second thread, on its "own" data, on "foreign" data, or on foreign
 * data through a "handle". With "setUp", the main thread reads its own data.
 */
public final class BrieflyUsedSites {
  private int value;

  private static BrieflyUsedSites create() {
    BrieflyUsedSites created = new BrieflyUsedSites();
    created.value = 1;
    return created;
  }

  private void read() {
    for (int i = 0; i < 200; i++) {
      if (value != 1) {
        throw new AssertionError();
      }
    }
  }

  private void readThrough(VarHandle handle) {
    for (int i = 0; i < 200; i++) {
      if ((int) handle.getOpaque(this) != 1) {
        throw new AssertionError();
      }
    }
  }

  private static void inThread(Runnable action) throws InterruptedException {
    Thread thread = new Thread(action);
    thread.start();
    thread.join();
  }

  public static void main(String[] args) throws Exception {
    inThread(BrieflyUsedSites::create); // Nothing is recorded before a thread has started.
    BrieflyUsedSites foreign = create();
    VarHandle handle =
        MethodHandles.lookup().findVarHandle(BrieflyUsedSites.class, "value", int.class);
    switch (args[0]) {
      case "own" -> inThread(() -> create().read());
      case "foreign" -> inThread(foreign::read);
      case "handle" -> inThread(() -> foreign.readThrough(handle));
      default -> foreign.read();
    }
  }
}
