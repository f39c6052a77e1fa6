import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import mailer.Mail;

/** Each part has one race, whatever the schedule is. */
public class Post {
  record Desk(Mail.Outbox outbox, Deque<String> queue) {}

  private static final AtomicInteger TURN = new AtomicInteger();

  private final Map<String, String> notes = new HashMap<>();
  private final List<String> names = new ArrayList<>();
  private final Map<String, String> prices = new TreeMap<>();
  private final Mail.Headers headers = new Mail.Headers();
  private final Desk desk = new Desk(new Mail.Outbox(), new ArrayDeque<>());
  private final Mail.Outbox night = new Mail.Outbox();
  private double litres;

  Map<String, String> getNotes() {
    return notes;
  }

  List<String> names() {
    return names;
  }

  Map<String, String> prices() {
    return Collections.unmodifiableMap(prices);
  }

  Map<String, String> writablePrices() {
    return prices;
  }

  @Override
  public String toString() {
    return new StringBuilder().append("failure ").append(notes).toString();
  }

  synchronized void fill(double amount) {
    litres += amount;
  }

  synchronized void pourIn(Post other) {
    litres += other.litres;
  }

  public static class OfLibrary {
    public static void main(String[] args) throws InterruptedException {
      twice(() -> new Mail.Letter().render(Thread.currentThread().getName()));
      twice(() -> new Mail.Letter().style("bold"));
      twice(() -> new Mail.Letter().stamp());
      twice(() -> Mail.Parcel.create().send());
    }
  }

  /** One line writes arrays of two types. Only the labels are filled after their publication. */
  public static class Frozen {
    record Page(String[] lines) {}

    record Sheet(Integer[] labels) {}

    record Entry(Object value) {}

    final Entry[] cache = new Entry[2];

    void store() {
      String[] lines = java.util.Arrays.copyOf(new String[] {"a"}, 2);
      Integer[] labels = new Integer[1];
      lines[1] = String.valueOf(cache[1] = null);
      cache[0] = new Entry(new Page(lines));
      cache[1] = new Entry(new Sheet(labels));
      labels[0] = 1;
    }

    void load() {
      ((Page) cache[0].value()).lines()[1].length();
      ((Sheet) cache[1].value()).labels()[0].intValue();
    }

    public static void main(String[] args) throws InterruptedException {
      Frozen frozen = new Frozen();
      both(frozen::store, frozen::load);
    }
  }

  public static void main(String[] args) throws InterruptedException {
    Post post = new Post();
    both(post::toString, () -> post.getNotes().put("attempt", "2"));
    both(() -> Mail.Headers.count(post.names()), () -> post.names().add("ann"));
    both(() -> post.prices().get("card"), () -> post.writablePrices().put("card", "1"));
    twice(() -> post.desk.queue().add("next"));
    twice(() -> post.headers.asMap().put(Thread.currentThread().getName(), "1"));
    twice(() -> post.desk.outbox().add("letter"));
    twice(() -> new Mail.Courier(post.night).post());
    both(() -> post.fill(1), () -> new Post().pourIn(post));
  }

  static void twice(Runnable task) throws InterruptedException {
    both(task, task);
  }

  static void both(Runnable first, Runnable second) throws InterruptedException {
    Thread one = new Thread(() -> inTurn(first, 0));
    Thread two = new Thread(() -> inTurn(second, 1));
    TURN.setOpaque(0);
    one.start();
    two.start();
    one.join();
    two.join();
  }

  /** Opaque accesses keep the tasks from overlapping, but do not order them. */
  private static void inTurn(Runnable task, int turn) {
    while (TURN.getOpaque() != turn) {
      Thread.yield();
    }
    task.run();
    TURN.setOpaque(turn + 1);
  }
}
