package programs;

import java.io.ByteArrayInputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;

/** One thread changes a set, a map, a tree and a buffer, and another one uses them afterwards. */
public final class SharedInputs {
  private static final Set<Key> SEEN = new HashSet<>();
  private static final Map<Key, Integer> SIZES = new HashMap<>();
  private static final Set<Integer> SORTED = new TreeSet<>();
  private static final byte[] BUFFER = new byte[1];

  /** Only the program can tell whether two keys are equal. */
  private static final class Key {
    private final String name;

    Key(String name) {
      this.name = name;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key && name.equalsIgnoreCase(key.name);
    }

    @Override
    public int hashCode() {
      return name.toLowerCase(Locale.ROOT).hashCode();
    }
  }

  public static void main(String[] args) throws InterruptedException {
    boolean copies = args.length > 0;
    ByteArrayInputStream message = new ByteArrayInputStream(copies ? BUFFER.clone() : BUFFER);
    AtomicBoolean mayStart = new AtomicBoolean();
    Thread other =
        new Thread(
            () -> {
              while (!mayStart.getOpaque()) {
                Thread.yield();
              }
              SEEN.add(new Key("b"));
              SIZES.computeIfAbsent(new Key("b"), key -> 2);
              System.out.println(SORTED.contains(2) + " " + message.read());
            });
    other.start();
    SEEN.add(new Key("a"));
    SIZES.put(new Key("a"), 1);
    SORTED.add(1);
    BUFFER[0] = 1;
    mayStart.setOpaque(true);
    other.join();
  }
}
