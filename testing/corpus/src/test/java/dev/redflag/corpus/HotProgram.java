package dev.redflag.corpus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A random program whose threads share a few sites, so that those become hot before they race. Most
 * of its steps are ordered. Each variable has its own name in the findings.
 */
final class HotProgram {
  private static final int THREADS = 3;

  private static final String SOURCE =
      """
      package random;
      import dev.redflag.invisible.Turns;
      import java.lang.invoke.*;
      import java.util.*;
      import java.util.concurrent.locks.StampedLock;
      final class NAME {
        static final VarHandle INTS = MethodHandles.arrayElementVarHandle(int[].class);
        static int setting;
        final Object lock = new Object();
        final StampedLock stamped = new StampedLock();
        final int[] ints = new int[16];
        final long[] longs = new long[2100];
        final short[] shorts = new short[16];
        final List<String> list = new ArrayList<>(List.of("a", "b", "c", "d"));
        final Map<Integer, String> map = new HashMap<>(Map.of(0, "a", 1, "b", 2, "c"));
        final Deque<String> deque = new ArrayDeque<>();
        int first, second;
        byte[] bytes = new byte[16];
        void tick() { synchronized (new Object()) { Turns.keep(0); } }
        void handOver() { new java.util.concurrent.CountDownLatch(1).countDown(); }
        // A new array is young, and its elements differ in their histories.
        void renew(int i) { bytes = new byte[16]; bytes[i] = 1; }
        void readByte(int i) { Turns.keep(bytes[i]); }
        void writeByte(int i) { bytes[i] = 1; }
        void copyBytes(int i) { System.arraycopy(bytes, i / 2, bytes, i, 16 - i); }
        // The long arrays make the thread fold its last chunk, and the short ones fill the ring.
        void churn() { for (int i = 0; i < 300; i++) fill(new char[i < 2 ? 600 : 1]); }
        void fill(char[] c) { Turns.keep(c.length); c[0] = 1; }
        void readInt(int i) { Turns.keep(ints[i]); }
        void writeInt(int i) { ints[i] = i; }
        void releaseInt(int i) { INTS.setOpaque(ints, i, i); }
        void guessInt(int i) {
          long stamp = stamped.tryOptimisticRead();
          readInt(i);
          stamped.validate(stamp);
        }
        void readLong(int i) { Turns.keep((int) longs[i * 131]); }
        void writeLong(int i) { longs[i * 131] = i; }
        void fillLongs(int i) { Arrays.fill(longs, i * 131, i * 131 + 130, 1); }
        void sumLongs(int i) {
          int sum = 0;
          for (int k = i * 131; k < 2100; k++) sum += (int) longs[k];
          Turns.keep(sum);
        }
        void readShort(int i) { Turns.keep(shorts[i]); }
        void strideShorts(int i) { for (int k = i; k < 16; k += 3) shorts[k] = 1; }
        void getItem(int i) { list.get(i & 3); }
        void setItem(int i) { list.set(i & 3, "x"); }
        void addItem(int i) { list.add("x"); }
        void walkItems(int i) { for (String item : list) Turns.keep(item.length()); }
        void getValue(int i) { map.get(i & 3); }
        void putValue(int i) { map.put(i & 3, "x"); }
        void peek(int i) { deque.peek(); }
        void push(int i) { deque.push("x"); }
        void readFirst(int i) { Turns.keep(first); }
        void writeFirst(int i) { first = i; }
        void readSecond(int i) { Turns.keep(second); }
        void writeSecond(int i) { second = i; }
        void readSetting(int i) { Turns.keep(setting); }
        void writeSetting(int i) { setting = i; }
      THREADS
        static void run() throws Exception {
          Turns.begin();
          NAME p = new NAME();
          Thread[] all = {new Thread(p::run0), new Thread(p::run1), new Thread(p::run2)};
          for (Thread t : all) t.start();
          for (Thread t : all) t.join();
          Turns.await(STEPS);
        }
      }
      """;

  /** The methods that read and write each variable. */
  private record Variable(List<String> reads, List<String> writes) {}

  private static final List<Variable> VARIABLES =
      List.of(
          new Variable(
              List.of("readInt", "guessInt"), List.of("writeInt", "writeInt", "releaseInt")),
          new Variable(List.of("readLong", "sumLongs"), List.of("writeLong", "fillLongs")),
          new Variable(List.of("readByte"), List.of("writeByte", "copyBytes", "renew")),
          new Variable(List.of("readShort"), List.of("strideShorts")),
          new Variable(List.of("getItem", "walkItems"), List.of("setItem", "addItem")),
          new Variable(List.of("getValue"), List.of("putValue")),
          new Variable(List.of("peek"), List.of("push")),
          new Variable(List.of("readFirst"), List.of("writeFirst")),
          new Variable(List.of("readSecond"), List.of("writeSecond")),
          new Variable(List.of("readSetting"), List.of("writeSetting")));

  private final Random random;

  private HotProgram(long seed) {
    random = new Random(seed);
  }

  /** Compiles programs and the class {@code random.Main} that runs them; returns the class path. */
  static Path compile(Path directory, int first, int count) throws IOException {
    return RandomProgram.compile(
        directory, first, count, (name, seed) -> new HotProgram(seed).make(name));
  }

  private String make(String name) {
    List<StringBuilder> threads =
        IntStream.range(0, THREADS).mapToObj(i -> new StringBuilder()).toList();
    List<Variable> used = List.of(pick(VARIABLES), pick(VARIABLES));
    int steps = 4 + random.nextInt(14);
    int writePercent = pick(List.of(5, 20, 50));
    int thread = 0;
    for (int step = 0; step < steps; step++) {
      thread = random.nextBoolean() ? thread : random.nextInt(THREADS);
      boolean writes = random.nextInt(100) < writePercent || step == steps - 1;
      String body = body(pick(used), writes);
      boolean isLocked = random.nextInt(100) < (writes ? 80 : 50);
      threads
          .get(thread)
          .append("Turns.await(" + step + "); ")
          .append(isLocked ? "synchronized (lock) { " + body + "}" : body)
          .append(random.nextBoolean() ? " synchronized (lock) { Turns.keep(0); }" : "")
          .append(" Turns.next();\n");
    }
    String methods =
        IntStream.range(0, THREADS)
            .mapToObj(
                i ->
                    "void run"
                        + i
                        + "() { try {\n"
                        + threads.get(i)
                        + "} catch (Throwable e) { Turns.failed(e); } }\n")
            .collect(Collectors.joining());
    return SOURCE.replace("THREADS", methods).replace("STEPS", "" + steps).replace("NAME", name);
  }

  private String body(Variable variable, boolean writes) {
    StringBuilder body = new StringBuilder();
    int index = random.nextInt(16);
    for (int left = 1 + random.nextInt(6); left > 0; left--) {
      index = random.nextBoolean() ? (index + 1) % 16 : random.nextInt(4);
      String method = pick(writes && random.nextInt(3) > 0 ? variable.writes() : variable.reads());
      body.append(method + "(" + index + "); ");
      body.append(
          pick(List.of("", "", "", "", "tick(); ", "tick(); ", "tick(); ", "handOver(); ")));
    }
    return body + (random.nextInt(8) == 0 ? "churn(); " : "");
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
