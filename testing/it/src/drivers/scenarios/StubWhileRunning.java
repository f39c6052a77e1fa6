import static org.mockito.Mockito.*;

import java.util.concurrent.atomic.AtomicBoolean;
import org.mockito.ArgumentCaptor;

/**
 * A test stubs a mock while the service's start-up thread calls it. The argument forces an order,
 * "calls-first" or "stubs-first". "fixed" waits with verify(timeout) first.
 */
public class StubWhileRunning {
  public interface Settings {
    String region();

    long limit();
  }

  public interface Listener {
    void started(Status status);
  }

  public static class Status {
    String region;
  }

  /** Opaque accesses create no edge. */
  static void await(AtomicBoolean flag) {
    while (!flag.getOpaque()) Thread.yield();
  }

  public static void main(String[] args) throws Exception {
    boolean fixed = args[0].equals("fixed");
    AtomicBoolean called = new AtomicBoolean(!args[0].equals("calls-first"));
    AtomicBoolean stubbed = new AtomicBoolean(!args[0].equals("stubs-first"));
    Settings settings = mock(Settings.class);
    Listener listener = mock(Listener.class);
    when(settings.region()).thenReturn("north");
    doNothing().when(listener).started(any());
    Thread startup =
        new Thread(
            () -> {
              await(stubbed);
              Status status = new Status();
              for (int i = 0; i < 5; i++) status.region = settings.region();
              listener.started(status);
              called.setOpaque(true);
            },
            "startup");
    startup.start();
    try {
      ArgumentCaptor<Status> status = ArgumentCaptor.forClass(Status.class);
      if (fixed) verify(listener, timeout(60_000)).started(status.capture());
      await(called);
      for (long limit = 1; limit <= 5; limit++) {
        doReturn(limit).when(settings).limit();
        if (settings.limit() != limit) throw new AssertionError("stub lost");
      }
      stubbed.setOpaque(true);
      if (!fixed) verify(listener, timeout(60_000)).started(status.capture());
      if (!"north".equals(status.getValue().region)) throw new AssertionError("wrong region");
    } catch (RuntimeException | AssertionError e) {
      System.out.println("HARM: " + e.getClass().getName());
      System.exit(1);
    }
    startup.join();
  }
}
