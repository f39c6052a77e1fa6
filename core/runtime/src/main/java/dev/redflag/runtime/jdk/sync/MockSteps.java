package dev.redflag.runtime.jdk.sync;

import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.detector.HappensBeforeDetector;
import dev.redflag.runtime.race.MockHistory;
import dev.redflag.runtime.thread.CallFrame;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;

/** The steps of the rules for mocks; see {@link MockHistory}. */
@NullMarked
final class MockSteps {
  private static final boolean HAS_CLOCKS = Detectors.installed() instanceof HappensBeforeDetector;

  private MockSteps() {}

  /** A mock is about to be called. */
  record Call(Path mock, Path type) implements Step {
    @Override
    public void run(ThreadState t, CallFrame f) {
      Object called = HAS_CLOCKS ? mock.resolve(f) : null;
      if (called != null && type.resolve(f) instanceof Class<?> mocked) {
        MockHistory.of(called).recordCall(t, mocked.getName());
      }
    }
  }

  /** A mock is about to be stubbed. */
  record Stub(Path mock, boolean lastCall) implements Step {
    @Override
    public void run(ThreadState t, CallFrame f) {
      Object stubbed = HAS_CLOCKS ? mock.resolve(f) : null;
      if (stubbed != null) {
        MockHistory.of(stubbed).recordStubbing(t, lastCall);
      }
    }
  }
}
