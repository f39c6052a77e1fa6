package programs;

import dev.redflag.invisible.Steps;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.ObjectName;

/**
 * Threads deadlock in class initializers in five ways, and others only wait for a slow initializer.
 * The program ends when the session file that its argument names has the five deadlocks.
 */
public final class Initializers {
  private static final CountDownLatch SHAPE_STARTED = new CountDownLatch(1);
  private static final CountDownLatch BOTH_STARTED = new CountDownLatch(2);
  private static final CountDownLatch LOCKED_AND_STARTED = new CountDownLatch(2);
  private static final CountDownLatch SLOW_STARTED = new CountDownLatch(1);
  private static final CountDownLatch SLOW_MAY_END = new CountDownLatch(1);
  private static final AtomicBoolean DOT_IS_NEXT = new AtomicBoolean();
  private static final Object REGISTRY = new Object();

  private static volatile Thread dotUser;

  static class Shape {
    static final Shape NOTHING;

    static {
      SHAPE_STARTED.countDown();
      awaitStandstill(dotUser, DOT_IS_NEXT);
      NOTHING = new Dot();
    }
  }

  static final class Dot extends Shape {}

  static final class Left {
    static final Object PARTNER = meet(BOTH_STARTED) ? new Right() : null;
  }

  static final class Right {
    static final Object PARTNER = meet(BOTH_STARTED) ? new Left() : null;
  }

  static final class Driver {
    static {
      meet(LOCKED_AND_STARTED);
      synchronized (REGISTRY) {
        REGISTRY.notifyAll();
      }
    }
  }

  static final class Joiner {
    static {
      Thread helper = start("helper", () -> new Joiner());
      uninterrupted(helper::join);
    }
  }

  static final class Loader {
    static {
      FutureTask<Object> task = new FutureTask<>(Initializers::newLoader);
      start("task", task);
      uninterrupted(task::get);
    }
  }

  /** Its users wait for it, one of them with a lock that another thread wants. */
  static class Slow {
    static {
      SLOW_STARTED.countDown();
      uninterrupted(SLOW_MAY_END::await);
    }
  }

  static final class SlowChild extends Slow {}

  public static void main(String[] args) throws Exception {
    Object lock = new Object();
    start("slow", Slow::new);
    SLOW_STARTED.await();
    for (int i = 0; i < 2; i++) {
      start("child" + i, () -> new SlowChild());
      start("locker" + i, () -> locked(lock, () -> new Slow()));
    }
    hang();
    for (String name : List.of("Dot", "Left", "Driver", "Joiner", "Loader")) {
      Steps.awaitText(args[0], "initialization of programs.Initializers$" + name);
    }
  }

  private static void hang() {
    dotUser = start("dot", Initializers::useDot);
    start("shape", () -> new Shape());
    start("left", () -> new Left());
    start("right", () -> new Right());
    start("driver", () -> new Driver());
    start("manager", () -> locked(REGISTRY, Initializers::useDriver));
    start("joiner", () -> new Joiner());
    start("loader", () -> new Loader());
  }

  private static Object newLoader() {
    return new Loader();
  }

  private static Object useDot() {
    uninterrupted(SHAPE_STARTED::await);
    DOT_IS_NEXT.set(true);
    return new Dot();
  }

  private static Object useDriver() {
    meet(LOCKED_AND_STARTED);
    return new Driver();
  }

  private static void locked(Object lock, Runnable work) {
    synchronized (lock) {
      work.run();
    }
  }

  private static boolean meet(CountDownLatch meeting) {
    meeting.countDown();
    uninterrupted(meeting::await);
    return true;
  }

  /** Returns once a thread waits inside the JVM. Only a thread dump shows that. */
  private static void awaitStandstill(Thread thread, AtomicBoolean hasStarted) {
    uninterrupted(
        () -> {
          while (!hasStarted.get() || !dumpOf(thread).contains("Class initialization monitor")) {
            Thread.yield();
          }
        });
  }

  private static String dumpOf(Thread thread) throws Exception {
    Object dump =
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "threadPrint",
                new Object[] {new String[0]},
                new String[] {String[].class.getName()});
    return dump.toString().split('"' + thread.getName() + '"', 2)[1].split("\\R\\R", 2)[0];
  }

  private static Thread start(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private interface Wait {
    void run() throws Exception;
  }

  private static void uninterrupted(Wait wait) {
    try {
      wait.run();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
