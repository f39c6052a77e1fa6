import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/** The reader fails only if some writer is between its updates, and none is past them. */
public class Crowd {
  static final ReentrantLock firstLock = new ReentrantLock();
  static final ReentrantLock secondLock = new ReentrantLock();
  static int first;
  static int second;

  static void write() {
    firstLock.lock();
    first = 1;
    firstLock.unlock();
    secondLock.lock();
    second = 2;
    secondLock.unlock();
  }

  static void read() {
    firstLock.lock();
    int one = first;
    firstLock.unlock();
    secondLock.lock();
    int two = second;
    secondLock.unlock();
    if (one == 1 && two == 0) {
      throw new AssertionError("only the first update is visible");
    }
  }

  public static void main(String[] args) throws Exception {
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 99; i++) {
      threads.add(new Thread(Crowd::write));
    }
    threads.add(new Thread(Crowd::read));
    for (Thread thread : threads) {
      thread.start();
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }
}
