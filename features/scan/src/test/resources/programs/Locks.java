import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.*;

public class Locks {
  public static class Getters {
    private final Map<String, String> live = new HashMap<>(); // candidate: collection-misuse
    private final List<String> wrapped = new ArrayList<>(); // candidate: collection-misuse
    private final List<String> copied = new ArrayList<>();
    private List<String> drained = new ArrayList<>();
    private int inHelper;
    private int forTests;
    private int afterBlock; // candidate: unordered-access
    private volatile int visible;
    private int neverLocked;

    public synchronized void add(String s) {
      live.put(s, s);
      wrapped.add(s);
      copied.add(s);
      drained.add(s);
      count();
    }

    private void count() {
      inHelper++;
      visible++;
      forTests++;
      afterBlock++;
    }

    public synchronized Collection<String> live() {
      return live.values();
    }

    public synchronized List<String> wrapped() {
      return Collections.unmodifiableList(wrapped);
    }

    public synchronized List<String> copied() {
      return new ArrayList<>(copied);
    }

    public synchronized List<String> drain() {
      List<String> old = drained;
      drained = new ArrayList<>();
      return old;
    }

    public int other() {
      return visible + neverLocked++;
    }

    public int late() {
      try {
        synchronized (this) {
          wait();
        }
      } catch (InterruptedException e) {
        e.printStackTrace();
      }
      return afterBlock;
    }

    int forTests() {
      return forTests;
    }
  }

  public static class ReadWrite {
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final Lock read = lock.readLock();
    private final Map<String, String> plain = new HashMap<>();
    private final Map<String, String> recent =
        new LinkedHashMap<>(4, 1, true); // candidate: collection-misuse
    private int hits; // candidate: lost-update

    public void put(String s) {
      lock.writeLock().lock();
      try {
        plain.put(s, s);
      } finally {
        lock.writeLock().unlock();
      }
    }

    public String get(String s) {
      lock.readLock().lock();
      try {
        hits++;
        return plain.get(s);
      } finally {
        lock.readLock().unlock();
      }
    }

    public String recent(String s) {
      read.lock();
      try {
        return recent.get(s) + plain.get(s);
      } finally {
        read.unlock();
      }
    }
  }

  public static class Indirect {
    private final Lock lock = new ReentrantLock();
    private int guarded;
    private int inTask; // candidate: lost-update
    private int twoLocks; // candidate: lost-update

    private void locked(Runnable action) {
      enter();
      try {
        action.run();
      } finally {
        lock.unlock();
      }
    }

    private void enter() {
      lock.lock();
    }

    public void lambda() {
      locked(
          () -> {
            guarded++;
            twoLocks++;
          });
    }

    public void anonymous() {
      locked(
          new Runnable() {
            public void run() {
              guarded++;
            }
          });
    }

    public void attempt() {
      if (lock.tryLock()) {
        try {
          guarded++;
        } finally {
          lock.unlock();
        }
      }
    }

    public synchronized void submit(Executor pool) {
      inTask++;
      twoLocks++;
      pool.execute(() -> inTask--);
    }
  }

  public static class Lazy {
    private final String name = toString();
    private Object checkedTwice; // candidate: double-checked-locking
    private Object published;
    private volatile boolean ready;

    public Object broken() {
      if (checkedTwice == null) {
        synchronized (name) {
          if (checkedTwice == null) {
            checkedTwice = new Object();
          }
        }
      }
      return checkedTwice;
    }

    public Object correct() {
      if (!ready) {
        synchronized (this) {
          if (!ready) {
            published = new Object();
            ready = true;
          }
        }
      }
      return published;
    }
  }

  public static class Wrappers {
    private final List<String> iterated =
        Collections.synchronizedList(new ArrayList<>()); // candidate: collection-misuse
    private final List<String> careful = Collections.synchronizedList(new ArrayList<>());

    public void add(String s) {
      iterated.add(s);
      careful.add(s);
    }

    public void print() {
      for (String s : iterated) {
        System.out.println(s);
      }
      synchronized (careful) {
        for (String s : careful) {
          System.out.println(s);
        }
      }
    }
  }

  public abstract static class Base {
    private boolean closed; // candidate: flag

    public void close() {
      closed = true;
    }

    protected boolean isClosed() {
      return closed;
    }
  }

  public static class Pool extends Base {
    public synchronized void close() {
      super.close();
    }

    public Object borrow() {
      return isClosed() ? null : new Object();
    }
  }

  public abstract static class Template {
    public synchronized void handle() {
      hook();
    }

    protected abstract void hook();
  }

  public static class Parser extends Template {
    private int hooked;
    private int documents;

    public void hook() {
      hooked++;
    }

    public synchronized void parse(org.xml.sax.XMLReader in) throws Exception {
      documents = 0;
      in.setContentHandler(new Handler());
      in.parse("a");
    }

    private class Handler extends org.xml.sax.helpers.DefaultHandler {
      public void endDocument() {
        documents++;
      }
    }
  }

  public static class Optimistic {
    private final StampedLock lock = new StampedLock();
    private int x;

    public void move() {
      long stamp = lock.writeLock();
      try {
        x++;
      } finally {
        lock.unlockWrite(stamp);
      }
    }

    public int x() {
      long stamp = lock.tryOptimisticRead();
      int seen = x;
      return lock.validate(stamp) ? seen : -1;
    }
  }
}
