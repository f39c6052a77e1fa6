import java.util.Map;
import java.util.concurrent.*;

/**
 * A job is announced before its result is stored, and a loop polls for the announcement. With
 * "fixed" the order is right. With "sleep", a single sleep waits for the job.
 */
public class Polls {
  public static void main(String[] args) throws Exception {
    String variant = args.length == 0 ? "" : args[0];
    Map<String, String> state = new ConcurrentHashMap<>();
    new Thread(
            () -> {
              if (variant.equals("fixed")) state.put("result", "42");
              state.put("status", "done");
              state.put("result", "42");
            },
            "job")
        .start();
    if (variant.equals("sleep")) Thread.sleep(20);
    for (int i = 0; i < 50 && !variant.equals("sleep"); i++) {
      Thread.sleep(20);
      if (state.containsKey("status")) break;
    }
    if (!state.containsKey("result")) throw new AssertionError("no result");
  }
}
