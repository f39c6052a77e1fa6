package dev.redflag.runtime.hook;

import dev.redflag.runtime.doubt.NativeIo;
import dev.redflag.runtime.doubt.PossibleEdges;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Records the possible edges of JDK calls that the program makes and that have no rule. */
@NullMarked
public final class UnmodelledHooks {
  private UnmodelledHooks() {}

  /**
   * Records one end of a possible edge.
   *
   * @param channel what both ends have in common: the receiver, or an interned name
   * @param acquiringCall a noun phrase for the call if it may acquire; null if it may release
   */
  public static void record(@Nullable Object channel, @Nullable String acquiringCall) {
    if (channel == null || !CallHooks.isActive()) {
      return;
    }
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      if (acquiringCall == null) {
        PossibleEdges.release(t, channel);
      } else {
        PossibleEdges.acquire(t, channel, acquiringCall);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Records a call that may be of a native I/O method, in one of the roles of {@link NativeIo}. */
  public static void recordNativeIo(String method, int role) {
    if (!CallHooks.isActive() || NativeIo.isJava(method)) {
      return;
    }
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      NativeIo.record(t, method, role);
    } catch (Throwable error) {
      Faults.caught(error);
    } finally {
      t.inRuntime = outer;
    }
  }
}
