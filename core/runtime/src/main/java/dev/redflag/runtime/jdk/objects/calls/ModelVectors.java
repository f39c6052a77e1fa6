package dev.redflag.runtime.jdk.objects.calls;

import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Checks the calls that a Swing model makes on the vectors that hold its contents. */
@NullMarked
public final class ModelVectors {
  private static final String NAME = "java.util.Vector";

  private ModelVectors() {}

  /** Records a call as an access to the whole vector. The hook runs outside the vector's lock. */
  public static void check(@Nullable Object vector, boolean write, int site) {
    if (!StateChecks.ON || vector == null) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      if (!t.inRuntime) {
        StateChecks.checkStructure(t, vector, NAME, write, site);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }
}
