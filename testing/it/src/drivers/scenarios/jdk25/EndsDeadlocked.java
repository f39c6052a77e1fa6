import java.util.concurrent.Phaser;
import java.util.concurrent.locks.ReentrantLock;

/** Ends while two daemon threads are stuck in the way that the first argument names. */
public class EndsDeadlocked {
  static final Phaser BOTH = new Phaser(2);
  static volatile int passed;

  static synchronized void pass() {
    passed++;
  }

  static void meet() {
    BOTH.arriveAndAwaitAdvance();
    pass();
  }

  static void cross(Object first, Object second) {
    synchronized (first) {
      meet();
      synchronized (second) {
        System.out.println("locked both");
      }
    }
  }

  static void lock(ReentrantLock first, ReentrantLock second) {
    first.lock();
    meet();
    second.lock();
  }

  public static void main(String[] args) {
    Thread.Builder threads =
        args[1].equals("virtual") ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
    ReentrantLock left = new ReentrantLock();
    ReentrantLock right = new ReentrantLock();
    ReentrantLock ofMain = new ReentrantLock();
    ofMain.lock();
    boolean usesMonitors = args[0].equals("monitors");
    ReentrantLock last = args[0].equals("chain") ? ofMain : left;
    Thread one = threads.start(usesMonitors ? () -> cross(left, right) : () -> lock(left, right));
    Thread two = threads.start(usesMonitors ? () -> cross(right, left) : () -> lock(right, last));
    Thread.State stuck = usesMonitors ? Thread.State.BLOCKED : Thread.State.WAITING;
    while (passed < 2 || one.getState() != stuck || two.getState() != stuck) {
      Thread.yield();
    }
  }
}
