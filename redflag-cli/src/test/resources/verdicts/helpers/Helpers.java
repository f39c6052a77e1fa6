package helpers;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjLongConsumer;

/** A library whose classes all synchronize somewhere. */
public final class Helpers {
  private static int tickets;

  public static synchronized int nextTicket() {
    return ++tickets;
  }

  public static <T> void addTo(Collection<T> target, T element) {
    target.add(element);
  }

  public static <T> void addEach(Collection<T> target, List<T> source) {
    source.forEach(target::add);
  }

  public static void appendEach(StringBuilder target, List<String> source) {
    source.forEach(text -> target.append(text).append(' '));
  }

  public static void clear(long[] values) {
    ObjLongConsumer<long[]> filler = Arrays::fill;
    filler.accept(values, 0);
  }

  public static void copyInto(short[] target) {
    System.arraycopy(new short[] {1}, 0, target, 0, 1);
  }

  public static void negate(int[] values) {
    for (int i = 0; i < values.length; i++) {
      values[i] = -values[i];
    }
  }

  public static int readInto(ByteArrayInputStream in, byte[] target) {
    return in.read(target, 0, target.length);
  }

  public static void reset(Meter meter) {
    meter.sum = 0;
  }

  /** Not thread-safe. Its only atomic variable is static. */
  public static final class Meter {
    private static final AtomicInteger CREATED = new AtomicInteger();

    private final int id = CREATED.incrementAndGet();
    private long sum;

    public void add(int amount) {
      sum += amount + id;
    }

    public void tick() {
      sum++;
    }
  }

  /** Not thread-safe, and cheap to create. */
  public static final class Log {
    private final List<String> lines = new ArrayList<>();
    private String last;

    public void add(String line) {
      lines.add(line);
    }

    public void replace(String line) {
      last = line;
    }
  }

  /** Meant to be shared. It has two races of its own. */
  public static final class Printer {
    private final ConcurrentHashMap<String, Meter> meters = new ConcurrentHashMap<>();
    private final List<String> recent = new ArrayList<>();

    public Printer() {
      meters.put("pages", new Meter());
    }

    public void print(String text, Appendable out) {
      try {
        write(text, new Sink(out));
      } catch (IOException e) {
        throw new IllegalStateException(e);
      }
    }

    public void printField(Object source, String name) {
      try {
        ((List<?>) source.getClass().getField(name).get(source)).clear();
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }

    public void countPage() {
      meters.get("pages").add(1);
    }

    public void remember(String text) {
      addTo(recent, text);
    }

    private static void write(String text, Writer out) throws IOException {
      out.write(text);
    }
  }

  private static final class Sink extends Writer {
    private final Appendable target;
    private volatile boolean closed;

    Sink(Appendable target) {
      this.target = target;
    }

    @Override
    public void write(char[] text, int from, int count) throws IOException {
      target.append(new String(text, from, count));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
      closed = true;
    }
  }

  /** It is thread-safe, and knows nothing about its target. */
  public static final class Updater {
    private final ConcurrentHashMap<String, String> cache = new ConcurrentHashMap<>();
    private Object target;

    public Updater of(Object other) {
      target = other;
      return this;
    }

    @SuppressWarnings("unchecked")
    public void add(String text) {
      ((List<String>) target).add(cache.computeIfAbsent(text, String::strip));
    }
  }

  /** It looks immutable, and marks its empty cache with a number other than zero. */
  public static final class Zone {
    private int offset = Integer.MIN_VALUE;

    public int offset() {
      if (offset == Integer.MIN_VALUE) {
        offset = "Europe".length();
      }
      return offset;
    }
  }
}
