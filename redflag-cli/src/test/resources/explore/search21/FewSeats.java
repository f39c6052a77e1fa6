import java.util.*;

/**
 * Virtual threads wait for a seat in Object.wait, and may leave no carrier for the one that has it.
 */
public class FewSeats {
  static int free = 1;

  static synchronized void take() throws InterruptedException {
    while (free == 0) FewSeats.class.wait();
    free--;
  }

  static synchronized void leave() {
    free++;
    FewSeats.class.notifyAll();
  }

  static void visit() {
    try {
      take();
      Thread.sleep(500);
      leave();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  public static void main(String[] args) throws Exception {
    List<Thread> guests = new ArrayList<>();
    for (int i = 0; i < 3; i++) guests.add(Thread.startVirtualThread(FewSeats::visit));
    for (Thread guest : guests) guest.join();
  }
}
