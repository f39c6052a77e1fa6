package dev.redflag.runtime.jdk.sync;

import dev.redflag.runtime.doubt.PossibleEdges;
import dev.redflag.runtime.thread.CallFrame;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;

/** The steps of rules for methods that may synchronize; see {@link PossibleEdges}. */
@NullMarked
final class PossibleSteps {
  private PossibleSteps() {}

  /** The method may publish what its thread has done. */
  record Release(Path path) implements Step {
    @Override
    public void run(ThreadState t, CallFrame f) {
      Object channel = path.resolve(f);
      if (channel != null) {
        PossibleEdges.release(t, channel);
      }
    }
  }

  /** The method may have seen what another thread published. */
  record Acquire(Path path, String call) implements Step {
    @Override
    public void run(ThreadState t, CallFrame f) {
      Object channel = path.resolve(f);
      if (channel != null) {
        PossibleEdges.acquire(t, channel, call);
      }
    }
  }
}
