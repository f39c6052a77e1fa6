// Two threads see room for one more entry. The loser probes the full table for ever, and changes
// only
// its index. "fixed" reserves the room first.
import java.util.concurrent.atomic.*;

public class EndlessProbe {
  static final AtomicReferenceArray<String> table =
      new AtomicReferenceArray<>(new String[] {"taken", null});
  static final AtomicInteger size = new AtomicInteger(1);

  static void offer(String entry, boolean fixed) {
    if ((fixed ? size.getAndIncrement() : size.get()) >= table.length()) return;
    int slot = 0;
    while (!table.compareAndSet(slot, null, entry)) slot = (slot + 1) % table.length();
    if (!fixed) size.incrementAndGet();
  }

  public static void main(String[] args) throws Exception {
    Thread other = new Thread(() -> offer("b", args.length > 0));
    other.start();
    offer("a", args.length > 0);
    other.join();
  }
}
