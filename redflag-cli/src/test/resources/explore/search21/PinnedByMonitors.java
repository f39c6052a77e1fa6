import java.util.concurrent.*;

/** Two virtual threads wait inside monitors for a third one. */
public class PinnedByMonitors {
  public static void main(String[] args) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    try (ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Object monitor : new Object[] {new Object(), new Object()})
        requests.submit(
            () -> {
              synchronized (monitor) {
                return answer.join();
              }
            });
      requests.submit(() -> answer.complete("yes"));
    }
  }
}
