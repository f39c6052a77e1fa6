import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.concurrent.atomic.AtomicBoolean;

/** Stubs a mock of a class after two threads have called it. "fixed" waits with verify first. */
public class StubAfterCall {
  public static class Clock {
    public long now() {
      return 0;
    }
  }

  public static void main(String[] args) throws Exception {
    Clock clock = mock(Clock.class);
    AtomicBoolean called = new AtomicBoolean(); // Opaque accesses create no edge.
    Thread poller =
        new Thread(
            () -> {
              clock.now();
              called.setOpaque(true);
            });
    poller.start();
    if (args.length > 0) {
      clock.now();
      verify(clock, timeout(60_000).times(2)).now();
    }
    while (!called.getOpaque()) {
      Thread.yield();
    }
    when(clock.now()).thenReturn(5L);
    poller.join();
  }
}
