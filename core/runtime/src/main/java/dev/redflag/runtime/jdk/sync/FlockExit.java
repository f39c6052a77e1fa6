package dev.redflag.runtime.jdk.sync;

import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.memory.DeclaredFields;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.thread.CallFrame;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;

/**
 * Releases on the container of a {@code ThreadFlock} when one of its threads ends. The flock's own
 * {@code onExit} cannot do that: for a virtual thread, it runs in the carrier thread.
 *
 * @param virtual whether this step is for virtual threads, which leave their container after their
 *     last method, or for platform threads, which leave it inside that method
 */
@NullMarked
record FlockExit(boolean virtual) implements Step {
  private static final String FLOCK_CONTAINER = "jdk.internal.misc.ThreadFlock$ThreadContainerImpl";

  /** The offset of {@code Thread.container}, or -1 on a JDK without that field. */
  private static final long CONTAINER = DeclaredFields.offset(Thread.class, "container");

  @Override
  public void run(ThreadState t, CallFrame f) {
    if (CONTAINER < 0 || t.virtual != virtual || f.self != t.thread) {
      return;
    }
    Object container = Memory.U.getReferenceVolatile(t.thread, CONTAINER);
    if (container != null && container.getClass().getName().equals(FLOCK_CONTAINER)) {
      Stamps.flush(t);
      Detectors.installed().release(t, t.objects.syncOf(container), EdgeKind.EDGE);
    }
  }
}
