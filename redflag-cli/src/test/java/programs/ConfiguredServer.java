package programs;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A set-up method computes independent fields. Two other fields are a cache, and belong together.
 */
public final class ConfiguredServer {
  private int requests;
  private int errors;
  private long timeout;
  private int retries;
  private String name = "";

  private int lastKey;
  private String lastValue = "";

  public static void main(String[] args) throws InterruptedException {
    ConfiguredServer server = new ConfiguredServer();
    server.configure("7", 2);
    AtomicBoolean mayStart = new AtomicBoolean();
    Thread other =
        new Thread(
            () -> {
              while (!mayStart.getOpaque()) {
                Thread.yield();
              }
              server.serve(2);
            });
    other.start();
    server.configure("8", 3);
    server.serve(1);
    mayStart.setOpaque(true);
    other.join();
  }

  private void configure(String text, int attempts) {
    requests = Integer.parseInt(text);
    errors = text.length();
    timeout = 1000L * attempts;
    retries = attempts;
    name = text.strip();
  }

  private void serve(int key) {
    count();
    System.out.println(name + timeout + retries + lookUp(key));
  }

  private void count() {
    requests++;
    errors++;
  }

  private String lookUp(int key) {
    if (key != lastKey) {
      lastKey = key;
      lastValue = Integer.toString(key);
    }
    return lastValue;
  }
}
