import static org.junit.jupiter.api.Assertions.*;

import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.text.*;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.*;
import java.util.function.IntSupplier;
import java.util.regex.*;
import library.Library;
import org.junit.jupiter.api.*;
import org.mockito.Mockito;

/**
 * One class per text of advice. The test "before" has the bug, and "after" follows the advice. A
 * test "silenced" has a repair that only removes the data race, and must still fail.
 */
public class Repairs {
  private static final Object LOCK = new Object();
  private static final Phaser MEETING = Boolean.getBoolean("meet") ? new Phaser(2) : null;

  static final class Box {
    int value = 1;
  }

  /** The ordinary run would report this test's race first, without the advice of twins. */
  @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
  @org.junit.jupiter.api.condition.DisabledIfSystemProperty(named = "meet", matches = "true")
  @interface NotInSecondRun {}

  static String key() {
    return Thread.currentThread().getName();
  }

  static void locked(Runnable task) {
    synchronized (LOCK) {
      task.run();
    }
  }

  static Thread start(Runnable task) {
    Thread worker = new Thread(task, "worker");
    worker.start();
    return worker;
  }

  /** Without the scheduler, lets each check precede the other thread's update. */
  static void meet() {
    if (MEETING != null) {
      MEETING.arriveAndAwaitAdvance();
    }
  }

  static Runnable afterMeeting(Runnable update) {
    return () -> {
      meet();
      update.run();
    };
  }

  static void twice(Runnable task) {
    both(task, task);
  }

  static void both(Runnable first, Runnable second) {
    Thread one = new Thread(first, "one");
    Thread two = new Thread(second, "two");
    one.start();
    two.start();
    try {
      one.join();
      two.join();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  // Fix: a ConcurrentHashMap (or ... , or guard every use with one lock
  public static class OfHashMap {
    private final Map<String, Integer> broken = new HashMap<>();
    private final Map<String, Integer> repaired = new ConcurrentHashMap<>();

    @Test
    void before() {
      twice(() -> broken.put(key(), 1));
    }

    @Test
    void after() {
      twice(() -> repaired.put(key(), 1));
      assertEquals(2, repaired.size());
    }
  }

  // Fix: use a ConcurrentSkipListMap
  public static class OfTreeMap {
    private final Map<String, Integer> broken = new TreeMap<>();
    private final Map<String, Integer> repaired = new ConcurrentSkipListMap<>();

    @Test
    void before() {
      twice(() -> broken.put(key(), 1));
    }

    @Test
    void after() {
      twice(() -> repaired.put(key(), 1));
      assertEquals(2, repaired.size());
    }
  }

  // Fix: use Collections.synchronizedMap
  public static class OfLinkedMap {
    private final Map<String, Integer> broken = new LinkedHashMap<>();
    private final Map<String, Integer> repaired =
        Collections.synchronizedMap(new LinkedHashMap<>());

    @Test
    void before() {
      twice(() -> broken.put(key(), 1));
    }

    @Test
    void after() {
      twice(() -> repaired.put(key(), 1));
      assertEquals(2, repaired.size());
    }
  }

  // Fix: ConcurrentHashMap.newKeySet()
  public static class OfHashSet {
    private final Collection<String> broken = new HashSet<>();
    private final Collection<String> repaired = ConcurrentHashMap.newKeySet();

    @Test
    void before() {
      twice(() -> broken.add(key()));
    }

    @Test
    void after() {
      twice(() -> repaired.add(key()));
      assertEquals(2, repaired.size());
    }
  }

  // Fix: use a ConcurrentSkipListSet
  public static class OfTreeSet {
    private final Collection<String> broken = new TreeSet<>();
    private final Collection<String> repaired = new ConcurrentSkipListSet<>();

    @Test
    void before() {
      twice(() -> broken.add(key()));
    }

    @Test
    void after() {
      twice(() -> repaired.add(key()));
      assertEquals(2, repaired.size());
    }
  }

  // Fix: use Collections.synchronizedSet
  public static class OfLinkedSet {
    private final Collection<String> broken = new LinkedHashSet<>();
    private final Collection<String> repaired = Collections.synchronizedSet(new LinkedHashSet<>());

    @Test
    void before() {
      twice(() -> broken.add(key()));
    }

    @Test
    void after() {
      twice(() -> repaired.add(key()));
      assertEquals(2, repaired.size());
    }
  }

  // Fix: use a CopyOnWriteArrayList
  public static class OfList {
    private final Collection<String> broken = new ArrayList<>();
    private final Collection<String> repaired = new CopyOnWriteArrayList<>();

    @Test
    void before() {
      twice(() -> broken.add(key()));
    }

    @Test
    void after() {
      twice(() -> repaired.add(key()));
      assertEquals(2, repaired.size());
    }
  }

  // Fix: a ConcurrentLinkedDeque
  public static class OfDeque {
    private final Collection<String> broken = new ArrayDeque<>();
    private final Collection<String> repaired = new ConcurrentLinkedDeque<>();

    @Test
    void before() {
      twice(() -> broken.add(key()));
    }

    @Test
    void after() {
      twice(() -> repaired.add(key()));
      assertEquals(2, repaired.size());
    }
  }

  // Fix: use a PriorityBlockingQueue
  public static class OfPriorityQueue {
    private final Collection<String> broken = new PriorityQueue<>();
    private final Collection<String> repaired = new PriorityBlockingQueue<>();

    @Test
    void before() {
      twice(() -> broken.add(key()));
    }

    @Test
    void after() {
      twice(() -> repaired.add(key()));
      assertEquals(2, repaired.size());
    }
  }

  // Fix: use a CopyOnWriteArrayList, or hold one lock ... around the whole loop
  public static class Loop {
    private final List<String> broken = new ArrayList<>(List.of("a"));
    private final List<String> wrapped =
        Collections.synchronizedList(new ArrayList<>(List.of("a")));
    private final List<String> copied = new CopyOnWriteArrayList<>(List.of("a"));
    private final List<String> locked = new ArrayList<>(List.of("a"));

    @Test
    void before() {
      both(
          () -> broken.add("b"),
          () -> {
            for (String s : broken) {
              Thread.yield();
            }
          });
    }

    @Test
    void silenced() {
      both(
          () -> wrapped.add("b"),
          () -> {
            for (String s : wrapped) {
              Thread.yield();
            }
          });
    }

    @Test
    void after() {
      both(
          () -> copied.add("b"),
          () -> {
            for (String s : copied) {
              Thread.yield();
            }
          });
      both(
          () -> locked(() -> locked.add("b")),
          () ->
              locked(
                  () -> {
                    for (String s : locked) {
                      Thread.yield();
                    }
                  }));
    }
  }

  // Fix: hold one lock from the check to the last use
  public static class TwoStepRead {
    private final Map<String, String> broken = new HashMap<>(Map.of("a", "ann"));
    private final Map<String, String> concurrent = new ConcurrentHashMap<>(Map.of("a", "ann"));
    private final Map<String, String> repaired = new HashMap<>(Map.of("a", "ann"));

    @Test
    void before() {
      both(
          () -> locked(() -> broken.remove("a")),
          () -> {
            if (broken.containsKey("a")) {
              broken.get("a").length();
            }
          });
    }

    @Test
    void silenced() {
      both(
          () -> concurrent.remove("a"),
          () -> {
            if (concurrent.containsKey("a")) {
              concurrent.get("a").length();
            }
          });
    }

    @Test
    void after() {
      both(
          () -> locked(() -> repaired.remove("a")),
          () ->
              locked(
                  () -> {
                    if (repaired.containsKey("a")) {
                      repaired.get("a").length();
                    }
                  }));
    }
  }

  // Fix: guard each whole use, such as
  public static class ClearThenFill {
    private final List<String> broken = new ArrayList<>(List.of("a"));
    private final List<String> copied = new CopyOnWriteArrayList<>(List.of("a"));
    private final List<String> repaired = new ArrayList<>(List.of("a"));

    @Test
    void before() {
      both(
          () -> {
            broken.clear();
            broken.add("a");
          },
          () -> assertTrue(broken.contains("a")));
    }

    @Test
    void silenced() {
      both(
          () -> {
            copied.clear();
            copied.add("a");
          },
          () -> assertTrue(copied.contains("a")));
    }

    @Test
    void after() {
      both(
          () ->
              locked(
                  () -> {
                    repaired.clear();
                    repaired.add("a");
                  }),
          () -> locked(() -> assertTrue(repaired.contains("a"))));
    }
  }

  // Fix: fill a local object
  public static class ReplaceThenFill {
    private Properties broken = badges();
    private volatile Properties visible = badges();
    private volatile Properties repaired = badges();

    static Properties badges() {
      Properties badges = new Properties();
      badges.put("guest", "valid");
      return badges;
    }

    @Test
    void before() {
      both(
          () -> {
            broken = new Properties();
            broken.put("guest", "valid");
          },
          () -> assertTrue(broken.containsKey("guest")));
    }

    @Test
    void silenced() {
      both(
          () -> {
            visible = new Properties();
            visible.put("guest", "valid");
          },
          () -> assertTrue(visible.containsKey("guest")));
    }

    @Test
    void after() {
      both(() -> repaired = badges(), () -> assertTrue(repaired.containsKey("guest")));
    }
  }

  // Fix: hold one lock from the check to the last use
  public static class NullCheck {
    private String broken = "ann";
    private volatile String visible = "ann";
    private String repaired = "ann";

    @Test
    void before() {
      both(() -> broken = null, () -> assertTrue(broken == null || broken.length() == 3));
    }

    @Test
    void silenced() {
      both(() -> visible = null, () -> assertTrue(visible == null || visible.length() == 3));
    }

    @Test
    void after() {
      both(
          () -> locked(() -> repaired = null),
          () -> locked(() -> assertTrue(repaired == null || repaired.length() == 3)));
    }
  }

  // Fix: lock that other instance
  public static class Tank {
    private double litres;

    synchronized void fill() {
      litres += 1;
      litres += 1;
    }

    synchronized void pourIn(Tank other) {
      litres += other.litres;
    }

    void pourInRepaired(Tank other) {
      double poured;
      synchronized (other) {
        poured = other.litres;
      }
      synchronized (this) {
        litres += poured;
      }
    }

    @Test
    void before() {
      Tank target = new Tank();
      both(this::fill, () -> target.pourIn(this));
      assertNotEquals(1, target.litres);
    }

    @Test
    void after() {
      Tank target = new Tank();
      both(
          () -> {
            fill();
            pourInRepaired(target);
          },
          () -> target.pourInRepaired(this));
      assertEquals(0, target.litres % 2);
    }
  }

  // Fix: DateTimeFormatter
  public static class OfDateFormat {
    private final DateFormat broken = new SimpleDateFormat("yyyy");
    private final DateTimeFormatter repaired = DateTimeFormatter.ofPattern("yyyy");

    @Test
    void before() {
      twice(() -> broken.format(new Date(0)));
    }

    @Test
    void after() {
      twice(() -> assertEquals("1970", repaired.format(LocalDate.EPOCH)));
    }
  }

  // Fix: immutable classes of java.time
  public static class OfDate {
    private final Date broken = new Date(0);
    private final LocalDate repaired = LocalDate.EPOCH;

    @Test
    void before() {
      twice(() -> broken.setTime(key().hashCode()));
    }

    @Test
    void after() {
      twice(() -> assertEquals(1971, repaired.plusYears(1).getYear()));
    }
  }

  // Fix: create a Matcher for each call
  public static class OfMatcher {
    private final Pattern pattern = Pattern.compile("[a-z]+");
    private final Matcher broken = pattern.matcher("");

    @Test
    void before() {
      twice(() -> assertTrue(broken.reset(key()).matches()));
    }

    @Test
    void after() {
      twice(() -> assertTrue(pattern.matcher(key()).matches()));
    }
  }

  // Fix: its own generator from split()
  public static class OfRandom {
    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void before() {
      twice(() -> random.nextInt());
    }

    @Test
    void after() {
      both(random.split()::nextInt, random.split()::nextInt);
    }
  }

  // Fix: its own duplicate() or slice()
  public static class OfBuffer {
    private final ByteBuffer buffer = ByteBuffer.allocate(2);

    @Test
    void before() {
      twice(() -> buffer.put((byte) 1));
    }

    @Test
    void after() {
      ByteBuffer low = buffer.slice(0, 1);
      ByteBuffer high = buffer.slice(1, 1);
      both(() -> low.put((byte) 1), () -> high.put((byte) 1));
      assertEquals(0x101, buffer.getShort());
    }
  }

  // Fix: its own builder
  public static class OfBuilder {
    private final StringBuilder broken = new StringBuilder();

    @Test
    void before() {
      twice(() -> assertEquals(key(), broken.append(key()).toString()));
    }

    @Test
    void after() {
      twice(() -> assertEquals(key(), new StringBuilder().append(key()).toString()));
    }
  }

  // Fix: create one instance per call
  public static class OfNumberFormat {
    private final NumberFormat broken = new DecimalFormat("0");

    @Test
    void before() {
      twice(() -> broken.format(1));
    }

    @Test
    void after() {
      twice(() -> assertEquals("1", new DecimalFormat("0").format(1)));
    }
  }

  // Fix: give each thread its own instance, or guard each whole use
  public static class OfBitSet {
    private final BitSet broken = new BitSet();
    private final BitSet repaired = new BitSet();

    @Test
    void before() {
      twice(() -> broken.flip(1));
    }

    @Test
    void after() {
      twice(() -> locked(() -> repaired.flip(1)));
    }
  }

  // Fix: do the whole update under one lock, or use an atomic class
  public static class LostUpdate {
    private int broken;
    private volatile int visible;
    private final AtomicInteger repaired = new AtomicInteger();

    @Test
    void before() {
      twice(() -> broken++);
      assertEquals(2, broken);
    }

    @Test
    void silenced() {
      twice(() -> visible++);
      assertEquals(2, visible);
    }

    @Test
    void after() {
      twice(repaired::incrementAndGet);
      assertEquals(2, repaired.get());
    }
  }

  // Fix: hold one lock from the check to the last use
  public static class Limit {
    private int broken = 1;
    private final AtomicInteger atomic = new AtomicInteger(1);
    private int repaired = 1;

    @Test
    void before() {
      twice(
          () -> {
            if (broken > 0) {
              broken--;
            }
          });
      assertEquals(0, broken);
    }

    @Test
    void silenced() {
      twice(
          () -> {
            if (atomic.get() > 0) {
              atomic.decrementAndGet();
            }
          });
      assertEquals(0, atomic.get());
    }

    @Test
    void after() {
      twice(
          () ->
              locked(
                  () -> {
                    if (repaired > 0) {
                      repaired--;
                    }
                  }));
      assertEquals(0, repaired);
    }
  }

  // Fix: make the field volatile
  public static class Flag {
    private boolean broken;
    private volatile boolean repaired;

    @Test
    void before() {
      both(
          () -> broken = true,
          () -> {
            while (!broken) {
              Thread.yield();
            }
          });
    }

    @Test
    void after() {
      both(
          () -> repaired = true,
          () -> {
            while (!repaired) {
              Thread.yield();
            }
          });
    }
  }

  // Fix: or guard it and the data that depends on it
  public static class SameValue {
    private int broken;
    private volatile int repaired;

    @Test
    void before() {
      both(() -> broken = 1, () -> broken = 1);
    }

    @Test
    void after() {
      both(() -> repaired = 1, () -> repaired = 1);
    }
  }

  // Fix: make the field volatile, or guard it with one lock
  public static class Torn {
    private long broken;
    private volatile long repaired;

    @Test
    void before() {
      both(() -> broken = -key().length(), () -> String.valueOf(broken));
    }

    @Test
    void after() {
      both(() -> repaired = -key().length(), () -> String.valueOf(repaired));
    }
  }

  // Fix: make it final, volatile or thread-local
  public static class Static {
    private static int broken;
    private static volatile int repaired;

    @Test
    void before() {
      both(() -> broken = key().length(), () -> String.valueOf(broken));
    }

    @Test
    void after() {
      both(() -> repaired = key().length(), () -> String.valueOf(repaired));
    }
  }

  // Fix: or make the field volatile if no access depends on another
  public static class Unordered {
    private int broken;
    private volatile int repaired;

    @Test
    void before() {
      both(() -> broken = key().length(), () -> String.valueOf(broken));
    }

    @Test
    void after() {
      both(() -> repaired = key().length(), () -> String.valueOf(repaired));
    }
  }

  // Fix: give each thread its own range or array
  public static class Element {
    private final int[] broken = new int[1];
    private final AtomicIntegerArray repaired = new AtomicIntegerArray(1);

    @Test
    void before() {
      both(() -> broken[0] = 1, () -> broken[0] = 2);
    }

    @Test
    void after() {
      both(() -> repaired.set(0, 1), () -> repaired.set(0, 2));
    }
  }

  // Fix: initialize the field in the constructor
  public static class Lazy {
    private Box broken;
    private Box repaired;

    Box broken() {
      if (broken == null) {
        broken = new Box();
      }
      return broken;
    }

    synchronized Box repaired() {
      if (repaired == null) {
        repaired = new Box();
      }
      return repaired;
    }

    @Test
    void before() {
      twice(this::broken);
    }

    @Test
    void after() {
      twice(() -> assertSame(repaired(), repaired()));
    }
  }

  // Fix: make the field volatile, or set it
  public static class DoubleChecked {
    private Box broken;
    private volatile Box repaired;

    Box broken() {
      if (broken == null) {
        synchronized (this) {
          if (broken == null) {
            broken = new Box();
          }
        }
      }
      return broken;
    }

    Box repaired() {
      if (repaired == null) {
        synchronized (this) {
          if (repaired == null) {
            repaired = new Box();
          }
        }
      }
      return repaired;
    }

    @Test
    void before() {
      twice(this::broken);
    }

    @Test
    void after() {
      twice(() -> assertEquals(1, repaired().value));
    }
  }

  // Fix: publish the object through a volatile or final field
  public static class Publication {
    private Box broken;
    private volatile Box repaired;

    static void check(Box box) {
      assertTrue(box == null || box.value == 1);
    }

    @Test
    void before() {
      both(
          () -> broken = new Box(),
          () -> {
            Box box;
            while ((box = broken) == null) {
              Thread.yield();
            }
            check(box);
          });
    }

    @Test
    void after() {
      both(() -> repaired = new Box(), () -> check(repaired));
    }
  }

  // Fix: keep it in a local variable and pass it on
  public static class ResetByEachCall {
    private int row;

    int broken() {
      row = 0;
      for (int i = 0; i < 2; i++) {
        row++;
      }
      return row;
    }

    int repaired() {
      int own = 0;
      for (int i = 0; i < 2; i++) {
        own++;
      }
      return own;
    }

    @Test
    void before() {
      twice(() -> assertEquals(2, broken()));
    }

    @Test
    void after() {
      twice(() -> assertEquals(2, repaired()));
    }
  }

  // Fix: each replaces what another has stored ... own instance, use ... write to the last use
  public static class OwnObjects {
    private Object broken;
    private final ThreadLocal<Object> repaired = new ThreadLocal<>();

    @Test
    void before() {
      twice(() -> broken = new Object());
    }

    @Test
    void after() {
      twice(
          () -> {
            Object own = new Object();
            repaired.set(own);
            assertSame(own, repaired.get());
          });
    }
  }

  // Fix: other code computes this field ... volatile alone is not enough
  public static class UpdatedElsewhere {
    private int broken;
    private final AtomicInteger repaired = new AtomicInteger();

    @Test
    void before() {
      broken++;
      both(() -> broken = key().length(), () -> String.valueOf(broken));
    }

    @Test
    void after() {
      both(() -> repaired.set(1), repaired::incrementAndGet);
      assertNotEquals(0, repaired.get());
    }
  }

  // Fix: finish the object before you publish it
  public static class HandOver {
    private final BlockingQueue<Box> queue = new LinkedBlockingQueue<>();

    void receive() {
      Box box;
      while ((box = queue.poll()) == null) {
        Thread.yield();
      }
      assertEquals(2, box.value);
    }

    @Test
    void before() {
      both(
          () -> {
            Box box = new Box();
            queue.add(box);
            box.value = key().length() / 2 + 1;
          },
          this::receive);
    }

    @Test
    void after() {
      both(
          () -> {
            Box box = new Box();
            box.value = 2;
            queue.add(box);
          },
          this::receive);
    }
  }

  // Fix: set it after this field, and keep that flag volatile
  public static class EarlyFlag {
    private volatile boolean ready;
    private String text;

    void check() {
      if (ready) {
        assertEquals("done", text);
      }
    }

    @Test
    void before() {
      both(
          () -> {
            ready = true;
            text = "done";
          },
          this::check);
    }

    @Test
    void after() {
      both(
          () -> {
            text = "done";
            ready = true;
          },
          this::check);
    }
  }

  // Fix: start the thread or register the object last
  public static class Constructor {
    static final class Worker extends Thread {
      int limit;

      Worker(boolean startsEarly) {
        if (startsEarly) {
          start();
        }
        limit = 3;
      }

      @Override
      public void run() {
        assertEquals(3, limit);
      }
    }

    @Test
    void before() throws InterruptedException {
      new Worker(true).join();
    }

    @Test
    void after() throws InterruptedException {
      Worker worker = new Worker(false);
      worker.start();
      worker.join();
    }
  }

  // Fix: (scan) take the write lock
  public static class ReadLock {
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private int broken;
    private int repaired;

    public void count() {
      lock.readLock().lock();
      broken++;
      lock.readLock().unlock();
    }

    public void countRepaired() {
      lock.writeLock().lock();
      repaired++;
      lock.writeLock().unlock();
    }

    @Test
    void before() {
      twice(this::count);
      assertEquals(2, broken);
    }

    @Test
    void after() {
      twice(this::countRepaired);
      assertEquals(2, repaired);
    }
  }

  // Fix: (scan) guard it with a static lock
  public static class InstanceLock {
    private static int broken;
    private static int repaired;

    public synchronized int next() {
      return broken++;
    }

    public static synchronized int nextRepaired() {
      return repaired++;
    }

    @Test
    void before() {
      twice(() -> new InstanceLock().next());
    }

    @Test
    void after() {
      int start = nextRepaired();
      twice(InstanceLock::nextRepaired);
      assertEquals(start + 3, nextRepaired());
    }
  }

  // Fix: (scan) return a copy that is made under the lock
  public static class LiveList {
    private final List<String> names = new ArrayList<>();

    public synchronized void add() {
      names.add("a");
    }

    public synchronized List<String> names() {
      return names;
    }

    public synchronized List<String> copy() {
      return new ArrayList<>(names);
    }

    @Test
    void before() {
      both(this::add, () -> names().toArray());
    }

    @Test
    void after() {
      both(this::add, () -> copy().toArray());
    }
  }

  // Fix: (scan) hold the same lock at both accesses
  public static class MissingLock {
    private final Map<String, String> prices = new HashMap<>();

    public synchronized void publish() {
      prices.put("a", "1");
    }

    public String quote(String item) {
      return prices.get(item);
    }

    public synchronized String quoteRepaired(String item) {
      return prices.get(item);
    }

    @Test
    void before() {
      both(this::publish, () -> quote("a"));
    }

    @Test
    void after() {
      both(this::publish, () -> quoteRepaired("a"));
    }
  }

  // Fix: (--deadlocks) take the locks in one order everywhere
  public static class LockOrder {
    private final Object left = new Object();
    private final Object right = new Object();

    static void take(Object first, Object second) {
      synchronized (first) {
        synchronized (second) {
          Thread.yield();
        }
      }
    }

    @Test
    void before() {
      both(() -> take(left, right), () -> take(right, left));
    }

    @Test
    void after() {
      both(() -> take(left, right), () -> take(left, right));
    }
  }

  // Fix: (--atomicity) putIfAbsent or computeIfAbsent
  public static class CheckThenAct {
    private final Map<String, String> seats = new ConcurrentHashMap<>();
    private final AtomicInteger sold = new AtomicInteger();

    @Test
    void before() {
      twice(
          () -> {
            if (!seats.containsKey("a")) {
              meet();
              seats.put("a", key());
              sold.incrementAndGet();
            }
          });
      assertEquals(1, sold.get());
    }

    @Test
    void after() {
      twice(
          () -> {
            if (seats.putIfAbsent("a", key()) == null) {
              sold.incrementAndGet();
            }
          });
      assertEquals(1, sold.get());
    }
  }

  // Fix: give each thread its own document
  public static class OfDocument {
    static org.w3c.dom.Document document() {
      try {
        return javax.xml.parsers.DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .newDocument();
      } catch (javax.xml.parsers.ParserConfigurationException e) {
        throw new AssertionError(e);
      }
    }

    @Test
    void before() {
      org.w3c.dom.Element root = document().createElement("root");
      twice(() -> root.setAttribute(key(), "1"));
    }

    @Test
    void after() {
      org.w3c.dom.Element root = document().createElement("root");
      twice(() -> locked(() -> root.setAttribute(key(), "1")));
      assertEquals(2, root.getAttributes().getLength());
    }
  }

  // Fix: stub the mock before another thread can call it
  public static class OfMock {
    private final IntSupplier price = Mockito.mock(IntSupplier.class);

    @Test
    void before() {
      both(
          () -> Mockito.when(price.getAsInt()).thenReturn(1),
          () -> assertEquals(1, price.getAsInt()));
    }

    @Test
    void after() {
      Mockito.when(price.getAsInt()).thenReturn(1);
      twice(() -> assertEquals(1, price.getAsInt()));
    }
  }

  // Fix: not thread-safe; ... give each thread its own instance, or guard every use with one lock
  public static class OfLibraryDeclared {
    private final Library.Declared shared = new Library.Declared();

    @Test
    void before() {
      twice(() -> shared.run());
    }

    @Test
    void after() {
      twice(() -> new Library.Declared().run());
      twice(() -> locked(() -> shared.run()));
    }
  }

  // Fix: If it is not meant to be shared ... If its documentation says
  public static class OfLibrarySilent {
    private final Library.Silent shared = new Library.Silent();

    @Test
    void before() {
      twice(() -> shared.run());
    }

    @Test
    void after() {
      twice(() -> new Library.Silent().run());
      twice(() -> locked(() -> shared.run()));
    }
  }

  // Fix: in the static initializer of a holder class
  public static class StaticDoubleChecked {
    static Box box;

    static final class Holder {
      static final Box BOX = new Box();
    }

    static Box get() {
      if (box == null) {
        synchronized (LOCK) {
          if (box == null) {
            box = new Box();
          }
        }
      }
      return box;
    }

    @Test
    void before() {
      box = null;
      twice(() -> get());
    }

    @Test
    void after() {
      twice(() -> assertEquals(1, Holder.BOX.value));
    }
  }

  // Fix: initialize in a static initializer or constructor
  public static class StaticLazy {
    static final Box EAGER = new Box();
    static Box box;
    private final Set<Box> seen = ConcurrentHashMap.newKeySet();

    static Box get() {
      if (box == null) {
        box = new Box();
      }
      return box;
    }

    @Test
    void before() {
      box = null;
      twice(() -> seen.add(get()));
      assertEquals(1, seen.size());
    }

    @Test
    void after() {
      twice(() -> seen.add(EAGER));
      assertEquals(1, seen.size());
    }
  }

  // Fix: unless a stale object is acceptable
  public static class Immutable {
    String broken;
    volatile String repaired;

    @Test
    void before() {
      both(() -> broken = key(), () -> String.valueOf(broken));
    }

    @Test
    void after() {
      both(() -> repaired = key(), () -> String.valueOf(repaired));
    }
  }

  // Fix: none is needed if every thread computes the same value
  public static class SingleCheck {
    String name;
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    String name() {
      String known = name;
      if (known == null) {
        known = key();
        name = known;
      }
      return known;
    }

    @Test
    void before() {
      twice(() -> seen.add(name()));
      assertEquals(1, seen.size());
    }

    @Test
    void after() {
      twice(() -> locked(() -> seen.add(name())));
      assertEquals(1, seen.size());
    }
  }

  // Fix: use a LongAdder if the count must be exact
  public static class Statistics {
    int hits;
    private final LongAdder exact = new LongAdder();

    @Test
    void before() {
      twice(() -> hits++);
      assertEquals("hits: 2", "hits: " + hits);
    }

    @Test
    void after() {
      twice(exact::increment);
      assertEquals(2, exact.sum());
    }
  }

  // Fix: none is needed if only one thread changes the bits
  public static class Bits {
    int bits;
    private final AtomicInteger atomic = new AtomicInteger();

    @Test
    void before() {
      both(() -> bits |= 1, () -> assertTrue((bits & 4) == 0));
      both(() -> bits |= 2, () -> bits |= 4);
      assertEquals(7, bits);
    }

    @Test
    void after() {
      both(() -> atomic.updateAndGet(n -> n | 1), () -> assertTrue((atomic.get() & 4) == 0));
      both(() -> atomic.updateAndGet(n -> n | 2), () -> atomic.updateAndGet(n -> n | 4));
      assertEquals(7, atomic.get());
    }
  }

  // Fix: if readers must see the latest value
  public static class CachedTime {
    long broken;
    volatile long repaired;

    @Test
    void before() {
      both(() -> broken = System.currentTimeMillis(), () -> String.valueOf(broken));
    }

    @Test
    void after() {
      both(() -> repaired = System.currentTimeMillis(), () -> String.valueOf(repaired));
    }
  }

  // Fix: (scan) hold the same lock at both accesses, or make the field volatile
  public static class UnlockedRead {
    private int broken;
    private volatile int repaired;

    public synchronized void set(int value) {
      broken = value;
      repaired = value;
    }

    public int get() {
      return broken;
    }

    @Test
    void before() {
      both(() -> set(1), this::get);
    }

    @Test
    void after() {
      both(() -> set(1), () -> String.valueOf(repaired));
    }
  }

  // Fix: (--atomicity) if the value must be computed only once
  public static class CacheFill {
    private final Map<String, String> cache = new ConcurrentHashMap<>();
    private final AtomicInteger loads = new AtomicInteger();

    String load(String key) {
      loads.incrementAndGet();
      return key;
    }

    /** A separate call in the branch would be more than a cache fill. */
    String meetAndLoad(String key) {
      meet();
      return load(key);
    }

    String get(String key) {
      String value = cache.get(key);
      if (value == null) {
        value = meetAndLoad(key);
        cache.put(key, value);
      }
      return value;
    }

    @Test
    void before() {
      twice(() -> get("a"));
      assertEquals(1, loads.get());
    }

    @Test
    void after() {
      twice(() -> cache.computeIfAbsent("a", this::load));
      assertEquals(1, loads.get());
    }
  }

  // Fix: (--atomicity) call get once
  public static class ContainsThenGet {
    private final Map<String, String> names = new ConcurrentHashMap<>(Map.of("a", "b"));

    @Test
    void before() {
      both(
          () -> {
            if (names.containsKey("a")) {
              meet();
              names.get("a").length();
            }
          },
          afterMeeting(() -> names.remove("a")));
    }

    @Test
    void after() {
      both(
          () -> {
            String name = names.get("a");
            if (name != null) {
              name.length();
            }
          },
          () -> names.remove("a"));
    }
  }

  // Fix: (--atomicity) test the result of add on a set
  public static class ContainsThenAdd {
    private final CopyOnWriteArrayList<String> names = new CopyOnWriteArrayList<>();

    @Test
    void before() {
      twice(
          () -> {
            if (!names.contains("a")) {
              meet();
              names.add("a");
            }
          });
      assertEquals(1, names.size());
    }

    @Test
    void after() {
      twice(() -> names.addIfAbsent("a"));
      assertEquals(1, names.size());
    }
  }

  // Fix: (--atomicity) call poll or peek once
  public static class CheckThenTake {
    private final Queue<String> jobs = new ConcurrentLinkedQueue<>(List.of("a"));

    @Test
    void before() {
      both(
          () -> {
            if (!jobs.isEmpty()) {
              meet();
              jobs.remove().length();
            }
          },
          afterMeeting(() -> jobs.poll()));
    }

    @Test
    void after() {
      both(
          () -> {
            String job = jobs.poll();
            if (job != null) {
              job.length();
            }
          },
          () -> jobs.poll());
    }
  }

  // Fix: (--atomicity) iterate over a snapshot
  public static class SizeThenIndex {
    private final List<String> names = new CopyOnWriteArrayList<>(List.of("a", "b"));

    @Test
    void before() {
      both(
          () -> {
            for (int i = 0; i < names.size(); i++) {
              names.get(i).length();
            }
          },
          () -> names.remove(0));
    }

    @Test
    void after() {
      both(() -> new ArrayList<>(names).forEach(String::length), () -> names.remove(0));
    }
  }

  // Fix: (--atomicity) use compareAndSet, or an atomic update
  public static class GetThenSet {
    private final AtomicInteger count = new AtomicInteger();

    @Test
    void before() {
      twice(() -> count.set(count.get() + 1));
      assertEquals(2, count.get());
    }

    @Test
    void after() {
      twice(() -> count.incrementAndGet());
      assertEquals(2, count.get());
    }
  }

  // Fix: (--atomicity) volatile does not make an update atomic
  public static class VolatileUpdate {
    private volatile int count;

    @Test
    void before() {
      twice(() -> count++);
      assertEquals(2, count);
    }

    @Test
    void after() {
      twice(() -> locked(() -> count++));
      assertEquals(2, count);
    }
  }

  // Fix: (explore --test-code classes) the test uses sleep to wait before ... wait with
  // Thread.join, Future.get
  public static class SleepingTest {
    int result;

    @Test
    void before() throws Exception {
      Thread worker = start(() -> result = 1);
      Thread.sleep(20);
      assertEquals(1, result);
    }

    @Test
    void after() throws Exception {
      Thread worker = start(() -> result = 1);
      worker.join();
      assertEquals(1, result);
    }
  }

  // Fix: (story --max-stall 1s) wait for the event itself
  public static class Sleep {
    volatile boolean isDone;

    @Test
    void before() throws Exception {
      Thread worker = start(() -> isDone = true);
      Thread.sleep(20);
      assertTrue(isDone);
    }

    @Test
    void after() throws Exception {
      Thread worker = start(() -> isDone = true);
      worker.join();
      assertTrue(isDone);
    }
  }

  // Fix: (story --max-stall 1s) raise this timeout
  public static class ShortTimeout {
    volatile boolean isDone;

    @Test
    void before() throws Exception {
      start(() -> isDone = true).join(100);
      assertTrue(isDone);
    }

    @Test
    void after() throws Exception {
      start(() -> isDone = true).join(60_000);
      assertTrue(isDone);
    }
  }

  // Fix: (story --max-stall 1s) do not rely on being faster
  public static class OutrunsATimer {
    private final CompletableFuture<String> answer = new CompletableFuture<>();
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);

    @Test
    void before() {
      timer.schedule(() -> answer.complete("late"), 100, TimeUnit.MILLISECONDS);
      boolean isFirst = answer.complete("in time");
      timer.shutdownNow();
      assertTrue(isFirst);
    }

    @Test
    void after() {
      timer.schedule(() -> answer.complete("late"), 60_000, TimeUnit.MILLISECONDS);
      boolean isFirst = answer.complete("in time");
      timer.shutdownNow();
      assertTrue(isFirst);
    }
  }

  // Fix: (story --max-stall 1s) poll for the final state
  public static class Polls {
    volatile int state;

    @Test
    void before() throws Exception {
      start(
          () -> {
            state = 1;
            state = 2;
          });
      for (int i = 0; i < 600 && state == 0; i++) {
        Thread.sleep(100);
      }
      assertEquals(2, state);
    }

    @Test
    void after() throws Exception {
      start(
          () -> {
            state = 1;
            state = 2;
          });
      for (int i = 0; i < 600 && state != 2; i++) {
        Thread.sleep(100);
      }
      assertEquals(2, state);
    }
  }

  // Fix: (story --max-stall 1s) raise the delay that was scheduled
  public static class ScheduledTimeout {
    private final CompletableFuture<String> answer = new CompletableFuture<>();

    @Test
    void before() throws Exception {
      answer.orTimeout(100, TimeUnit.MILLISECONDS);
      start(() -> answer.complete("a"));
      answer.join();
    }

    @Test
    void after() throws Exception {
      answer.orTimeout(60_000, TimeUnit.MILLISECONDS);
      start(() -> answer.complete("a"));
      answer.join();
    }
  }

  // Fix: (story --max-stall 1s) check and its update one atomic step
  public static class SplitUpdate {
    private final AtomicInteger count = new AtomicInteger();

    @Test
    void before() throws Exception {
      Thread worker = start(() -> count.set(count.get() + 1));
      Thread.sleep(20);
      count.incrementAndGet();
      worker.join();
      assertEquals(2, count.get());
    }

    @Test
    void after() throws Exception {
      Thread worker = start(() -> count.incrementAndGet());
      Thread.sleep(20);
      count.incrementAndGet();
      worker.join();
      assertEquals(2, count.get());
    }
  }

  // Fix: (story --weak-memory) declare ... broken volatile
  public static class StaleField {
    int data;
    boolean broken;
    volatile boolean repaired;

    @Test
    void before() {
      both(
          () -> {
            data = 1;
            broken = true;
          },
          () -> assertTrue(!broken || data == 1));
    }

    @Test
    void after() {
      both(
          () -> {
            data = 1;
            repaired = true;
          },
          () -> assertTrue(!repaired || data == 1));
    }
  }

  // Fix: (story --weak-memory) access the element ... through an atomic array
  public static class StaleElement {
    int data;
    final int[] broken = new int[1];
    final AtomicIntegerArray repaired = new AtomicIntegerArray(1);

    @Test
    void before() {
      both(
          () -> {
            data = 1;
            broken[0] = 1;
          },
          () -> assertTrue(broken[0] == 0 || data == 1));
    }

    @Test
    void after() {
      both(
          () -> {
            data = 1;
            repaired.set(0, 1);
          },
          () -> assertTrue(repaired.get(0) == 0 || data == 1));
    }
  }

  // Fix: (story --weak-memory) replace AtomicBoolean.setOpaque ... with setRelease
  public static class WeakWrite {
    int data;
    final AtomicBoolean ready = new AtomicBoolean();

    @Test
    void before() {
      both(
          () -> {
            data = 1;
            ready.setOpaque(true);
          },
          () -> assertTrue(!ready.get() || data == 1));
    }

    @Test
    void after() {
      both(
          () -> {
            data = 1;
            ready.setRelease(true);
          },
          () -> assertTrue(!ready.get() || data == 1));
    }
  }

  // Fix: (story --weak-memory) use the volatile form of
  public static class WeakSwap {
    int data;
    final AtomicInteger ready = new AtomicInteger();

    @Test
    void before() {
      both(
          () -> {
            data = 1;
            ready.compareAndExchangeAcquire(0, 1);
          },
          () -> assertTrue(ready.get() == 0 || data == 1));
    }

    @Test
    void after() {
      both(
          () -> {
            data = 1;
            ready.compareAndExchange(0, 1);
          },
          () -> assertTrue(ready.get() == 0 || data == 1));
    }
  }

  // Fix: (--twins) all callers share ... if the value belongs to one call
  public static class SharedVariable extends InOrder {

    @Test
    void alone() {
      assertEquals(1, Echo.ofVariable(1));
    }

    @Test
    @NotInSecondRun
    void before() {
      both(() -> assertEquals(1, Echo.ofVariable(1)), () -> assertEquals(2, Echo.ofVariable(2)));
    }

    @Test
    void after() {
      both(
          () -> assertEquals(1, Echo.ofVariableLocally(1)),
          () -> assertEquals(2, Echo.ofVariableLocally(2)));
    }
  }

  // Fix: (--twins) the object in ... create that object for each call
  public static class SharedObject extends InOrder {

    @Test
    void alone() {
      assertEquals(1, Echo.ofObject(1));
    }

    @Test
    @NotInSecondRun
    void before() {
      both(() -> assertEquals(1, Echo.ofObject(1)), () -> assertEquals(2, Echo.ofObject(2)));
    }

    @Test
    void after() {
      both(
          () -> assertEquals(1, Echo.ofObjectLocally(1)),
          () -> assertEquals(2, Echo.ofObjectLocally(2)));
    }
  }

  // Fix: (--twins) the request or prototype scope
  public static class SharedBean extends InOrder {
    private final Echo.Bean bean = new Echo.Bean();

    @Test
    void alone() {
      assertEquals(1, bean.of(1));
    }

    @Test
    @NotInSecondRun
    void before() {
      both(() -> assertEquals(1, bean.of(1)), () -> assertEquals(2, bean.of(2)));
    }

    @Test
    void after() {
      both(
          () -> assertEquals(1, new Echo.Bean().of(1)),
          () -> assertEquals(2, new Echo.Bean().of(2)));
    }
  }

  // Fix: this static field ... use a ThreadLocal or
  public static class StaticOwnObjects {
    static Box current;
    static final ThreadLocal<Box> OWN = new ThreadLocal<>();

    @Test
    void before() {
      twice(() -> current = new Box());
    }

    @Test
    void after() {
      twice(
          () -> {
            Box box = new Box();
            OWN.set(box);
            assertSame(box, OWN.get());
          });
    }
  }

  // Fix: (explore --test-code classes) If the threads may overlap
  public static class SleepBeforeMainCode {
    private final Echo.Bean bean = new Echo.Bean();

    @Test
    void before() throws Exception {
      Thread worker = start(() -> bean.of(1));
      Thread.sleep(20);
      assertEquals(2, bean.of(2));
    }

    @Test
    void after() throws Exception {
      Thread worker = start(() -> bean.of(1));
      worker.join();
      assertEquals(2, bean.of(2));
    }
  }

  // Fix: (--verbose) wait for the thread that it starts
  public static class OutlivingThread extends InOrder {
    static int result;
    static int leftOver;
    private final AtomicBoolean isDone = new AtomicBoolean();

    void work() {
      result = 1;
      leftOver = 1;
      isDone.setOpaque(true);
    }

    @Test
    void later() {
      leftOver = 0;
    }

    @Test
    void before() {
      start(this::work);
      while (!isDone.getOpaque()) {
        Thread.yield();
      }
      assertEquals(1, result);
    }

    @Test
    void after() throws Exception {
      start(this::work).join();
      assertEquals(1, result);
      later();
    }
  }

  // Fix: (story) Check that its signal to stop cannot be lost
  public static class LostSignal {
    volatile boolean isRunning;
    private final Semaphore wakeUp = new Semaphore(0);

    void serve() {
      while (isRunning) {
        wakeUp.acquireUninterruptibly();
      }
    }

    @Test
    void before() {
      isRunning = true;
      start(this::serve);
      wakeUp.release();
      isRunning = false;
    }

    @Test
    void after() {
      isRunning = true;
      start(this::serve);
      isRunning = false;
      wakeUp.release();
    }
  }

  // Fix: hold one lock around each whole use of ... or give each thread its own instance; its
  // fields
  public static class OfOwnTable {
    static final class Table {
      private String[] keys = new String[1];
      private int size;

      void add(String key) {
        if (size == keys.length) {
          keys = Arrays.copyOf(keys, 2 * size);
        }
        keys[size++] = key;
      }
    }

    private final Table table = new Table();

    @Test
    void before() {
      twice(() -> table.add(key()));
    }

    @Test
    void after() {
      twice(() -> locked(() -> table.add(key())));
      assertEquals(2, table.size);

      ThreadLocal<Table> own = ThreadLocal.withInitial(Table::new);
      twice(() -> own.get().add(key()));
    }
  }

  // Fix: the stream or reader uses the array itself
  public static class OfWrappedArray {
    private final byte[] buffer = {1};

    private void refillWhileReading(ByteArrayInputStream message) {
      both(() -> buffer[0] = 2, () -> assertEquals(1, message.read()));
    }

    @Test
    void before() {
      refillWhileReading(new ByteArrayInputStream(buffer));
    }

    @Test
    void after() {
      refillWhileReading(new ByteArrayInputStream(buffer.clone()));
    }
  }

  static void await(Object monitor) {
    try {
      monitor.wait();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  // These tests could hang or fail in an ordinary run, so they are only explored in place.

  // Fix: (story --in-place) take these locks in the same order on every path
  public static class OppositeLocks {
    private final Object stock = new Object();
    private final Object orders = new Object();

    void sell() {
      synchronized (stock) {
        synchronized (orders) {
        }
      }
    }

    void cancel() {
      synchronized (orders) {
        synchronized (stock) {
        }
      }
    }

    @Test
    void before() {
      both(this::sell, this::cancel);
    }

    @Test
    void after() {
      both(this::sell, this::sell);
    }
  }

  // Fix: (story --in-place) release the lock before the join
  public static class JoinsUnderALock {
    private boolean isStopped;

    synchronized boolean stop() {
      return isStopped = true;
    }

    @Test
    void before() throws Exception {
      Thread worker = start(this::stop);
      synchronized (this) {
        isStopped = true;
        worker.join();
      }
    }

    @Test
    void after() throws Exception {
      Thread worker = start(this::stop);
      stop();
      worker.join();
    }
  }

  // Fix: (story --in-place) Order the locks by a unique key
  public static class Transfers {
    record Account(int id) {}

    private final Account one = new Account(1);
    private final Account two = new Account(2);

    static void lockBoth(Account first, Account second) {
      synchronized (first) {
        synchronized (second) {
        }
      }
    }

    static void lockById(Account from, Account to) {
      lockBoth(from.id < to.id ? from : to, from.id < to.id ? to : from);
    }

    @Test
    void before() {
      both(() -> lockBoth(one, two), () -> lockBoth(two, one));
    }

    @Test
    void after() {
      both(() -> lockById(one, two), () -> lockById(two, one));
    }
  }

  // Fix: (story --in-place) and is lost. Wait in a loop that checks a condition while it holds the
  // lock
  public static class CheckOutsideTheLock {
    volatile boolean isReady;

    synchronized void publish() {
      isReady = true;
      notifyAll();
    }

    void checkThenWait() throws InterruptedException {
      while (!isReady) {
        synchronized (this) {
          wait();
        }
      }
    }

    @Test
    void before() throws Exception {
      start(this::publish);
      checkThenWait();
    }

    @Test
    void after() throws Exception {
      start(this::publish);
      synchronized (this) {
        while (!isReady) {
          wait();
        }
      }
    }
  }

  // Fix: (story --in-place) and is lost. Wait in a loop that checks a condition while it holds the
  // lock
  public static class SignalWithoutState {
    private final Lock lock = new ReentrantLock();
    private final Condition done = lock.newCondition();
    private boolean isDone;

    void finish() {
      lock.lock();
      isDone = true;
      done.signalAll();
      lock.unlock();
    }

    @Test
    void before() {
      start(this::finish);
      lock.lock();
      done.awaitUninterruptibly();
      lock.unlock();
    }

    @Test
    void after() {
      start(this::finish);
      lock.lock();
      while (!isDone) {
        done.awaitUninterruptibly();
      }
      lock.unlock();
    }
  }

  // Fix: (story --in-place) Use notifyAll or signalAll
  public static class WakesOnlyOne {
    private boolean isOpen;

    synchronized void pass() {
      while (!isOpen) {
        await(this);
      }
    }

    void letTwoPass(Runnable signal) {
      start(
          () -> {
            synchronized (this) {
              isOpen = true;
              signal.run();
            }
          });
      twice(this::pass);
    }

    @Test
    void before() {
      letTwoPass(() -> notify());
    }

    @Test
    void after() {
      letTwoPass(() -> notifyAll());
    }
  }

  // Fix: (story --in-place) Call notifyAll after each change of the awaited condition
  public static class ClosesSilently {
    private boolean isClosed;

    synchronized void close(boolean signals) {
      isClosed = true;
      if (signals) {
        notifyAll();
      }
    }

    synchronized void awaitClose() {
      while (!isClosed) {
        await(this);
      }
    }

    @Test
    void before() {
      start(() -> close(false));
      awaitClose();
    }

    @Test
    void after() {
      start(() -> close(true));
      awaitClose();
    }
  }

  // Fix: (story --in-place) has seen, before the step ... Hold one lock from the check to that step
  public static class LastSeat {
    private final AtomicInteger seats = new AtomicInteger(1);

    void sell() {
      if (seats.get() > 0) {
        seats.decrementAndGet();
      }
    }

    @Test
    void before() {
      twice(this::sell);
      assertEquals(0, seats.get());
    }

    @Test
    void after() {
      twice(() -> locked(this::sell));
      assertEquals(0, seats.get());
      seats.set(1);
      twice(() -> seats.compareAndSet(1, 0));
      assertEquals(0, seats.get());
    }
  }

  // Fix: (story --in-place) Hold one lock from the check to that step
  public static class SynchronizedSteps {
    private int balance = 1;

    synchronized int getBalance() {
      return balance;
    }

    synchronized void withdraw() {
      balance--;
    }

    void pay() {
      if (getBalance() > 0) {
        withdraw();
      }
    }

    @Test
    void before() {
      twice(this::pay);
      assertEquals(0, getBalance());
    }

    @Test
    void after() {
      twice(() -> locked(this::pay));
      assertEquals(0, getBalance());
    }
  }

  // Fix: (story --in-place) Both are inside a library
  public static class InsideALibrary {
    private final Library.Seats seats = new Library.Seats();

    @Test
    void before() {
      twice(seats::sell);
      assertEquals(0, seats.left());
    }

    @Test
    void after() {
      twice(() -> locked(seats::sell));
      assertEquals(0, seats.left());
    }
  }

  // Fix: (story --in-place) a volatile field would still allow this order
  public static class BriefState extends InOrder {
    private String name = "old";
    private volatile String silenced = "old";

    void rename() {
      name = null;
      name = "new";
    }

    void check() {
      assertNotNull(name);
    }

    @Test
    void before() {
      both(this::rename, this::check);
    }

    @Test
    void after() throws Exception {
      both(() -> locked(this::rename), () -> locked(this::check));
      start(this::rename).join();
      check();
    }

    @Test
    void silenced() {
      both(
          () -> {
            silenced = null;
            silenced = "new";
          },
          () -> assertNotNull(silenced));
    }
  }

  // Fix: (story --in-place) and of the data that it stands for
  public static class FlagBeforeData extends InOrder {
    private boolean isDone;
    private String result;

    void finish() {
      isDone = true;
      result = "ok";
    }

    void check() {
      assertTrue(!isDone || result != null);
    }

    @Test
    void before() {
      both(this::finish, this::check);
    }

    @Test
    void after() {
      both(() -> locked(this::finish), () -> locked(this::check));
    }
  }

  // Fix: (story --in-place) the failure depends on the data race at Repairs$TwoRaces.rename
  public static class TwoRaces extends InOrder {
    private String name = "old";
    private boolean used;

    void use() {
      used = true;
    }

    void rename() {
      use();
      name = null;
      name = "new";
    }

    void check() {
      use();
      assertNotNull(name);
    }

    @Test
    void before() {
      both(this::rename, this::check);
    }

    @Test
    void after() {
      both(() -> locked(this::rename), () -> locked(this::check));
    }
  }

  // Fix: (story --in-place) a thread-safe class would still allow this order
  public static class CheckThroughAView extends InOrder {
    private final List<String> broken = new ArrayList<>();
    private final List<String> repaired = new ArrayList<>();

    static void book(List<String> seats) {
      if (Collections.unmodifiableList(seats).isEmpty()) {
        seats.add(key());
      }
    }

    @Test
    void before() {
      twice(() -> book(broken));
      assertEquals(1, broken.size());
    }

    @Test
    void after() {
      twice(() -> locked(() -> book(repaired)));
      assertEquals(1, repaired.size());
    }

    @Test
    void silenced() {
      List<String> seats = new CopyOnWriteArrayList<>();
      twice(() -> book(seats));
      assertEquals(1, seats.size());
    }
  }

  // Fix: (story --in-place) the collection changes during its use at Repairs$ChangeInALoop.sum ...
  // Use a concurrent one
  public static class ChangeInALoop extends InOrder {
    static void sum(Map<String, Integer> counts) {
      int sum = 0;
      for (int count : counts.values()) {
        sum += count;
      }
      assertTrue(sum >= 3);
    }

    static Map<String, Integer> filled(Map<String, Integer> counts) {
      counts.putAll(Map.of("a", 1, "b", 2));
      return counts;
    }

    @Test
    void before() {
      Map<String, Integer> counts = filled(new HashMap<>());
      both(() -> sum(counts), () -> locked(() -> counts.put("c", 3)));
    }

    @Test
    void after() {
      Map<String, Integer> concurrent = filled(new ConcurrentHashMap<>());
      both(() -> sum(concurrent), () -> concurrent.put("c", 3));
      Map<String, Integer> guarded = filled(new HashMap<>());
      both(() -> locked(() -> sum(guarded)), () -> locked(() -> guarded.put("c", 3)));
    }
  }

  // Fix: (story --in-place) during its use at Repairs$ChangeBehindAFuture.notifyEach
  public static class ChangeBehindAFuture extends InOrder {
    static void notifyEach(List<Runnable> listeners) {
      for (Runnable listener : listeners) {
        listener.run();
      }
    }

    static void addWhileNotifying(List<Runnable> listeners) throws Exception {
      listeners.add(() -> {});
      FutureTask<Void> notifying = new FutureTask<>(() -> notifyEach(listeners), null);
      start(notifying);
      listeners.add(() -> {});
      notifying.get();
    }

    @Test
    void before() throws Exception {
      addWhileNotifying(Collections.synchronizedList(new ArrayList<>()));
    }

    @Test
    void after() throws Exception {
      addWhileNotifying(new CopyOnWriteArrayList<>());
    }
  }

  // Fix: (story --in-place) takes the lock between the critical section ... Make them one critical
  // section
  public static class TwoMonitorSections {
    private int stock = 1;

    synchronized int left() {
      return stock;
    }

    synchronized void take() {
      stock--;
    }

    void buy() {
      if (left() > 0) {
        take();
      }
    }

    synchronized void buyAtOnce() {
      buy();
    }

    @Test
    void before() {
      twice(this::buy);
      assertEquals(0, left());
    }

    @Test
    void after() {
      twice(this::buyAtOnce);
      assertEquals(0, left());
    }
  }

  // Fix: (story --in-place) Make them one critical section
  public static class TwoLockSections {
    private final Lock lock = new ReentrantLock();
    private int count;

    void increment() {
      lock.lock();
      int seen = count;
      lock.unlock();
      lock.lock();
      count = seen + 1;
      lock.unlock();
    }

    void incrementAtOnce() {
      lock.lock();
      count++;
      lock.unlock();
    }

    @Test
    void before() {
      twice(this::increment);
      assertEquals(2, count);
    }

    @Test
    void after() {
      twice(this::incrementAtOnce);
      assertEquals(2, count);
    }
  }

  // Fix: (story --in-place) the threads wait for locks inside a library
  public static class NestedCallbacks {
    private final Library.Stripes stripes = new Library.Stripes();

    void load(int key, int dependency) {
      stripes.with(key, () -> stripes.with(dependency, () -> {}));
    }

    @Test
    void before() {
      both(() -> load(0, 1), () -> load(1, 0));
    }

    @Test
    void after() {
      both(() -> locked(() -> load(0, 1)), () -> locked(() -> load(1, 0)));
    }
  }

  // Fix: (story --in-place) Release that lock before the wait
  public static class WaitsUnderALock {
    private final CompletableFuture<String> answer = new CompletableFuture<>();
    private String last;

    synchronized void reply() {
      answer.complete("ok");
    }

    synchronized void awaitUnderLock() {
      last = answer.join();
    }

    void await() {
      String received = answer.join();
      synchronized (this) {
        last = received;
      }
    }

    @Test
    void before() {
      both(this::reply, this::awaitUnderLock);
    }

    @Test
    void after() {
      both(this::reply, this::await);
    }
  }

  // Fix: (story --in-place) Release that lock before the wait
  public static class WaitsInACallback {
    private final Library.Stripes stripes = new Library.Stripes();
    private final CompletableFuture<String> answer = new CompletableFuture<>();

    void reply() {
      stripes.with(0, () -> answer.complete("ok"));
    }

    @Test
    void before() {
      both(this::reply, () -> stripes.with(0, () -> answer.join()));
    }

    @Test
    void after() {
      both(this::reply, () -> stripes.with(0, answer.join()::length));
    }
  }

  /** A race is reported once, so the first test that has it decides its advice. */
  @TestMethodOrder(MethodOrderer.MethodName.class)
  abstract static class InOrder {}
}
