package dev.redflag.production.runtime.sampling;

import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The program's security manager, which does not apply to a thread inside the runtime. A sampler
 * enters the runtime only for that reason, because it otherwise needs no state for a thread.
 */
@NullMarked
public final class Sandbox {
  private Sandbox() {}

  /** Returns the current thread's state if a security manager applies to it now, or else null. */
  @SuppressWarnings("removal")
  public static @Nullable ThreadState restrictedThread() {
    if (System.getSecurityManager() == null) {
      return null;
    }
    ThreadState t = Threads.current();
    return t.inRuntime ? null : t;
  }
}
