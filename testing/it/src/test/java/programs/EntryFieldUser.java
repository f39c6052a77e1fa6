package programs;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Keeps many synchronizers alive, and looks for traces of the fields that Redflag injects. */
public final class EntryFieldUser {
  /** The number of objects of each kind. */
  public static final int COUNT = 20_000;

  private static final Map<Integer, List<Object>> KEPT = new ConcurrentHashMap<>();

  private EntryFieldUser() {}

  static final class Counter {
    private int value;

    synchronized Counter increment() {
      value++;
      return this;
    }
  }

  public static void main(String[] args) throws IOException, ClassNotFoundException {
    for (int i = 0; i < COUNT; i++) {
      AtomicReference<String> atomic = new AtomicReference<>();
      atomic.set("set");
      CompletableFuture<String> future = new CompletableFuture<>();
      future.complete("done");
      KEPT.put(i, List.of(atomic, future, new Counter().increment()));
    }
    for (Object object : KEPT.get(0)) {
      System.out.println(Arrays.toString(object.getClass().getDeclaredFields()));
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(new ConcurrentHashMap<>(Map.of("key", KEPT.get(0).get(0))));
    }
    System.out.println(Arrays.toString(bytes.toByteArray()));
    System.out.println(
        new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject());
  }
}
