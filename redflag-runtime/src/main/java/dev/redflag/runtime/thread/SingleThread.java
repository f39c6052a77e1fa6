package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The phase in which the program has only its main thread. Every later thread is started after
 * these accesses, so they cannot race and are not recorded.
 *
 * <p>The phase ends for good when a thread is started. The JVM also runs application code in
 * threads that nobody started: finalizers, cleaners, signal handlers, shutdown hooks and native
 * callbacks. The phase therefore ends as soon as a class loads that can set one of them up, and at
 * the latest when another thread records an access.
 */
@NullMarked
public final class SingleThread {
  private static volatile @Nullable ThreadState main;

  private SingleThread() {}

  /** Starts the phase. The caller is the main thread, before the program starts. */
  public static void begin() {
    ThreadState t = Threads.current();
    t.setAlone(true);
    main = t;
  }

  /** Ends the phase. If another thread calls this, the main thread may notice it a little later. */
  public static void end() {
    ThreadState t = main;
    if (t != null) {
      main = null;
      t.setAlone(false);
    }
  }
}
