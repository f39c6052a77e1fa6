import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

/** Each field is volatile, and is also accessed through a handle, an updater or reflection. */
public class VolatileLinks {
  private static final VarHandle PREVIOUS = handle();
  private static final AtomicIntegerFieldUpdater<VolatileLinks> USES =
      AtomicIntegerFieldUpdater.newUpdater(VolatileLinks.class, "uses");

  private volatile VolatileLinks previous;
  private volatile int uses;
  private volatile String label;

  private static VarHandle handle() {
    try {
      return MethodHandles.lookup()
          .findVarHandle(VolatileLinks.class, "previous", VolatileLinks.class);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  public void reset() {
    previous = null;
    uses = 0;
    label = "free";
  }

  public String describe() {
    return previous + " " + uses + " " + label;
  }

  public void link(VolatileLinks other) throws ReflectiveOperationException {
    PREVIOUS.compareAndSet(this, null, other);
    USES.incrementAndGet(this);
    VolatileLinks.class.getDeclaredField("label").set(this, "linked");
  }
}
