package programs;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.CharArrayReader;
import java.io.DataInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * JDK code uses a collection or an array of the program, and another thread changes it. The methods
 * named {@code racy…} have a data race, and those named {@code safe…} have none. It prints the
 * names of those that race.
 */
public final class LastUses {
  private static final List<Thread> STARTED = new ArrayList<>();

  public static void main(String[] args) throws Exception {
    for (Method method : LastUses.class.getDeclaredMethods()) {
      if (method.getName().matches("(racy|safe)[A-Z]\\w*")) {
        method.invoke(null);
        for (Thread thread : STARTED) {
          thread.join();
        }
        System.out.print(method.getName().startsWith("racy") ? method.getName() + "\n" : "");
      }
    }
  }

  static void safeLastOfHashSet() {
    Set<Integer> set = new HashSet<>(numbers());
    set.forEach(handsOverAt(3, () -> set.clear()));
  }

  static void racyFirstOfHashSet() {
    Set<Integer> set = new HashSet<>(numbers());
    tolerate(() -> set.forEach(handsOverAt(1, () -> set.add(4))));
  }

  static void safeLastOfTreeKeys() {
    Map<Integer, Integer> map = new TreeMap<>(Map.of(1, 1, 2, 2));
    map.keySet().forEach(handsOverAt(2, () -> map.clear()));
  }

  static void safeLastOfRange() {
    TreeMap<Integer, Integer> map = new TreeMap<>(Map.of(1, 1, 2, 2, 3, 3));
    Consumer<Integer> callback = handsOverAt(2, () -> map.clear());
    map.headMap(3).forEach((key, value) -> callback.accept(key));
  }

  /** Unlike that of a set, this method compares the map's modification count at its end. */
  static void racyLastOfHashKeys() {
    Map<Integer, Integer> map = new HashMap<>(Map.of(1, 1, 2, 2));
    tolerate(() -> map.keySet().forEach(handsOverAt(2, () -> map.clear())));
  }

  static void safeLastOfIterator() {
    Set<Integer> set = new TreeSet<>(numbers());
    set.iterator().forEachRemaining(handsOverAt(3, () -> set.clear()));
  }

  static void safeLastOfRemoveIf() {
    Set<Integer> set = new HashSet<>(numbers());
    Consumer<Integer> callback = handsOverAt(3, () -> set.clear());
    set.removeIf(n -> passing(callback, n) < 0);
  }

  static void safeLastAfterRemoval() {
    Set<Integer> set = new HashSet<>(numbers());
    Consumer<Integer> callback = handsOverAt(3, () -> set.clear());
    set.removeIf(n -> passing(callback, n) == 1);
  }

  static void safeLastOfValuesAfterRemoval() {
    Map<Integer, Integer> map = new TreeMap<>(Map.of(1, 1, 2, 2, 3, 3));
    Consumer<Integer> callback = handsOverAt(3, () -> map.clear());
    map.values().removeIf(n -> passing(callback, n) == 1);
  }

  static void safeLastOfValuesWithoutRemoval() {
    Map<Integer, Integer> map = new HashMap<>(Map.of(1, 1, 2, 2));
    Consumer<Integer> callback = handsOverAt(2, () -> map.clear());
    map.values().removeIf(n -> passing(callback, n) < 0);
  }

  static void safeLastThatThrows() {
    Set<Integer> set = new TreeSet<>(numbers());
    Consumer<Integer> callback = handsOverAt(3, () -> set.clear());
    try {
      set.removeIf(n -> 6 / (3 - passing(callback, n)) == 3);
    } catch (ArithmeticException expected) {
      // The call ends in its last callback.
    }
  }

  static void racyRemovalOfLast() {
    Set<Integer> set = new HashSet<>(numbers());
    Consumer<Integer> callback = handsOverAt(3, () -> set.contains(1));
    set.removeIf(n -> passing(callback, n) == 3);
  }

  static void racyRemovalBeforeLast() {
    Set<Integer> set = new HashSet<>(numbers());
    unordered(() -> set.contains(1));
    set.removeIf(n -> n == 1);
  }

  /** A list first tests all elements, and then removes them. */
  static void racyLastOfListAfterRemoval() {
    List<Integer> list = numbers();
    Consumer<Integer> callback = handsOverAt(3, () -> list.contains(1));
    list.removeIf(n -> passing(callback, n) == 1);
  }

  static void racyValueOfRemoveIf() {
    Map<Integer, Integer> map = new HashMap<>(Map.of(1, 1, 2, 2));
    unordered(() -> map.put(1, 3));
    map.values().removeIf(n -> n < 0);
  }

  static void safeLastOfMax() {
    Set<Integer> set = new HashSet<>(numbers());
    Consumer<Integer> callback = handsOverAt(2, () -> set.clear());
    Collections.max(set, (a, b) -> passing(callback, a - b));
  }

  static void safeLastOfMinOfWrapper() {
    Map<Integer, Integer> map = new TreeMap<>(Map.of(1, 1, 2, 2));
    Consumer<Integer> callback = handsOverAt(1, () -> map.clear());
    Collections.min(
        Collections.unmodifiableCollection(map.values()), (a, b) -> passing(callback, a - b));
  }

  static void racyFirstOfMax() {
    Set<Integer> set = new HashSet<>(numbers());
    Consumer<Integer> callback = handsOverAt(1, () -> set.add(4));
    tolerate(() -> Collections.max(set, (a, b) -> passing(callback, a - b)));
  }

  static void racyLastOfListMax() {
    List<Integer> list = numbers();
    Consumer<Integer> callback = handsOverAt(2, () -> list.add(list.remove(0)));
    tolerate(() -> Collections.max(list, (a, b) -> passing(callback, a - b)));
  }

  static void safeLastOfLoop() {
    Set<Integer> set = new HashSet<>(numbers());
    Consumer<Integer> callback = handsOverAt(3, () -> set.clear());
    for (int n : set) {
      callback.accept(n);
    }
  }

  static void racyLastOfListLoop() {
    List<Integer> list = numbers();
    Consumer<Integer> callback = handsOverAt(3, () -> list.clear());
    tolerate(
        () -> {
          for (int n : list) {
            callback.accept(n);
          }
        });
  }

  static void safeLastOfLinkedSetStream() {
    Set<Integer> set = new LinkedHashSet<>(numbers());
    set.stream().filter(n -> n > 0).forEach(handsOverAt(3, () -> set.clear()));
  }

  static void safeLastOfDequeStream() {
    Collection<Integer> deque = new ArrayDeque<>(numbers());
    deque.stream().forEach(handsOverAt(3, () -> deque.clear()));
  }

  static void safeFinisher() {
    List<Integer> list = numbers();
    Consumer<Integer> finisher = handsOverAt(1, () -> list.clear());
    int unused =
        list.stream()
            .collect(
                Collectors.collectingAndThen(Collectors.toList(), all -> passing(finisher, 0)));
  }

  static void safeFinisherInParallel() {
    List<Integer> list = numbers();
    Consumer<Integer> finisher = handsOverAt(1, () -> list.clear());
    int unused =
        list.parallelStream()
            .collect(
                Collectors.collectingAndThen(Collectors.toList(), all -> passing(finisher, 0)));
  }

  static void safeAfterSorted() {
    List<Integer> list = numbers();
    list.stream().sorted().forEach(handsOverAt(1, () -> list.clear()));
  }

  static void racyBeforeSorted() {
    List<Integer> list = numbers();
    Consumer<Integer> callback = handsOverAt(3, () -> list.add(4));
    tolerate(() -> list.stream().map(n -> passing(callback, n)).sorted().forEach(n -> {}));
  }

  static void racyFirstOfConcat() {
    List<Integer> list = numbers();
    tolerate(
        () ->
            Stream.concat(list.stream(), Stream.of(0)).forEach(handsOverAt(3, () -> list.add(4))));
  }

  static void racySecondOfConcat() {
    List<Integer> list = numbers();
    Stream<Integer> both = Stream.concat(Stream.of(0), list.stream().map(n -> -n));
    tolerate(() -> both.forEach(handsOverAt(2, () -> list.add(4))));
  }

  static void safeFinishedPartOfConcat() {
    List<Integer> list = numbers();
    Stream.concat(list.stream(), numbers().stream()).forEach(handsOverAt(4, () -> list.clear()));
  }

  static void racyInsertion() {
    Map<String, Integer> map = new HashMap<>();
    unordered(() -> map.put("a", 1));
    map.computeIfAbsent("b", key -> 2);
  }

  static void racyInsertionOfOwnKey() {
    Map<Object, Integer> map = new HashMap<>();
    unordered(() -> map.put(new StringBuilder(), 1));
    map.computeIfAbsent(new LastUses(), key -> 2);
  }

  static void racyLookup() {
    Map<String, Integer> map = new HashMap<>(Map.of("b", 2));
    unordered(() -> map.put("a", 1));
    map.computeIfAbsent("b", key -> 2);
  }

  static void racyRefilledBytes() throws Exception {
    byte[] buffer = new byte[4];
    DataInputStream message = new DataInputStream(new ByteArrayInputStream(buffer));
    unordered(() -> buffer[3] = 2);
    message.readInt();
  }

  static void racyBytesReadByTheJdk() throws Exception {
    byte[] buffer = {'a', '=', '1'};
    InputStream in = new ByteArrayInputStream(buffer) {};
    unordered(() -> load(in));
    buffer[2] = '2';
  }

  static void racyTransferredBytes() throws Exception {
    byte[] buffer = new byte[4];
    unordered(() -> buffer[3] = 2);
    new ByteArrayInputStream(buffer).transferTo(OutputStream.nullOutputStream());
  }

  static void safeBytesThatAreNotRead() throws Exception {
    byte[] buffer = new byte[8];
    InputStream in = new ByteArrayInputStream(buffer, 2, 4);
    unordered(() -> buffer[0] = buffer[2] = buffer[6] = 1);
    System.err.println(in.skip(1) + in.readAllBytes().length);
  }

  static void safeBytesUnderTheStreamsLock() throws Exception {
    byte[] buffer = new byte[1];
    InputStream in = new ByteArrayInputStream(buffer);
    unordered(() -> in.read());
    synchronized (in) {
      buffer[0] = 1;
    }
  }

  static void racyRefilledChars() throws Exception {
    char[] text = {'a', '\n'};
    BufferedReader lines = new BufferedReader(new CharArrayReader(text));
    unordered(() -> text[0] = 'b');
    lines.readLine();
  }

  static void safeSharedChars() throws Exception {
    char[] text = {'a', '\n'};
    unordered(() -> new CharArrayReader(text).read());
    new CharArrayReader(text).read(new char[2]);
  }

  static void racyPacket() throws Exception {
    byte[] buffer = new byte[4];
    unordered(() -> buffer[1] = 2);
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      socket.send(new DatagramPacket(buffer, 2, socket.getLocalSocketAddress()));
    }
  }

  static void safeRestOfPacket() throws Exception {
    byte[] buffer = new byte[4];
    unordered(() -> buffer[3] = 2);
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      socket.send(new DatagramPacket(buffer, 2, socket.getLocalSocketAddress()));
      socket.receive(new DatagramPacket(buffer, 4));
    }
  }

  private static Properties load(InputStream in) throws Exception {
    Properties properties = new Properties();
    properties.load(in);
    return properties;
  }

  private static List<Integer> numbers() {
    return new ArrayList<>(List.of(1, 2, 3));
  }

  private static int passing(Consumer<Integer> callback, int value) {
    callback.accept(value);
    return value;
  }

  /** Returns a callback that starts a thread with a change in one of its calls, counted from 1. */
  private static Consumer<Integer> handsOverAt(int call, Runnable change) {
    int[] calls = {0};
    return element -> {
      if (++calls[0] == call) {
        unordered(
            () -> {
              change.run();
              return null;
            });
      }
    };
  }

  /** Runs a task in a new thread, and waits for it without a happens-before edge. */
  private static void unordered(Callable<?> task) {
    AtomicBoolean done = new AtomicBoolean();
    Thread thread =
        new Thread(
            () -> {
              try {
                task.call();
              } catch (Exception e) {
                throw new IllegalStateException(e);
              } finally {
                done.setOpaque(true);
              }
            });
    STARTED.add(thread);
    thread.start();
    while (!done.getOpaque()) {
      Thread.yield();
    }
  }

  private static void tolerate(Runnable call) {
    try {
      call.run();
    } catch (ConcurrentModificationException expected) {
      // The collection has noticed the change.
    }
  }
}
