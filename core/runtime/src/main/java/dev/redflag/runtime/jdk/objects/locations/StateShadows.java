package dev.redflag.runtime.jdk.objects.locations;

import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.LateTracking;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/** Finds the shadows of arrays and JDK objects, and creates none for an access that is skipped. */
@NullMarked
public final class StateShadows {
  private StateShadows() {}

  /** Returns true if an access to an array or JDK object is skipped, and counts it. */
  @ForceInline
  public static boolean trySkip(ThreadState t, Object object) {
    return LoneThread.trySkip(t, Memory.seemsUnhashed(object)) || LateTracking.trySkip(t, object);
  }

  /**
   * Returns the shadow of a JDK object's state, or {@link ThreadState#unrecordedState} if the
   * access is skipped.
   */
  public static TableShadow of(ThreadState t, Object owner) {
    return trySkip(t, owner) ? t.unrecordedState() : t.arrays.stateOf(owner);
  }
}
