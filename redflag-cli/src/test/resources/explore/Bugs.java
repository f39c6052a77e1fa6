import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.*;
import java.util.stream.*;

/** Classic concurrency bugs. Usage: {@code Bugs NAME [fixed]}. A repaired twin has no data race. */
public class Bugs {
  static boolean fixed;
  static int plain;
  static volatile int a;
  static volatile int b;
  static volatile boolean flag;
  static volatile Object resource;
  static final Object LOCK = new Object();
  static final Object OTHER = new Object();

  interface Body {
    void run() throws Exception;
  }

  public static void main(String[] args) throws Throwable {
    fixed = args.length > 1;
    try {
      Bugs.class.getDeclaredMethod(args[0]).invoke(null);
    } catch (java.lang.reflect.InvocationTargetException e) {
      throw e.getCause();
    }
  }

  static Thread start(Body body) {
    Thread thread =
        new Thread(
            () -> {
              try {
                body.run();
              } catch (RuntimeException e) {
                throw e;
              } catch (Exception e) {
                throw new IllegalStateException(e);
              }
            });
    thread.start();
    return thread;
  }

  static void together(Body... bodies) throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (Body body : bodies) threads.add(start(body));
    for (Thread thread : threads) thread.join();
  }

  static void crowd(int size, Body common, Body last) throws InterruptedException {
    Body[] bodies = new Body[size];
    Arrays.fill(bodies, common);
    bodies[size - 1] = last;
    together(bodies);
  }

  /** Runs the body under a lock only in the repaired twin. */
  static void guarded(Body body) throws Exception {
    if (fixed) {
      synchronized (LOCK) {
        body.run();
      }
    } else {
      body.run();
    }
  }

  static void check(boolean condition) {
    if (!condition) throw new AssertionError("the invariant is broken");
  }

  // Atomicity violations.

  static void lostUpdate() throws Exception {
    Body add = () -> guarded(() -> plain++);
    together(add, add);
    check(plain == 2);
  }

  static void lostElementUpdate() throws Exception {
    int[] totals = new int[1];
    Body add = () -> guarded(() -> totals[0]++);
    together(add, add);
    check(totals[0] == 2);
  }

  static void getThenSet() throws Exception {
    AtomicInteger count = new AtomicInteger();
    Body add = () -> guarded(() -> count.set(count.get() + 1));
    together(add, add, add);
    check(count.get() == 3);
  }

  static class Account {
    private int balance = 10;

    synchronized int balance() {
      return balance;
    }

    synchronized void withdraw(int amount) {
      balance -= amount;
    }
  }

  static void overdraft() throws Exception {
    Account account = new Account();
    Body spend =
        () ->
            guarded(
                () -> {
                  if (account.balance() >= 10) account.withdraw(10);
                });
    together(spend, spend);
    check(account.balance() >= 0);
  }

  static void vectorLastElement() throws Exception {
    List<String> list = new Vector<>(List.of("only"));
    together(
        list::clear,
        () -> {
          synchronized (fixed ? list : OTHER) {
            if (!list.isEmpty()) list.get(list.size() - 1);
          }
        });
  }

  static void containsThenPut() throws Exception {
    Map<String, Object> cache = new HashMap<>();
    AtomicInteger created = new AtomicInteger();
    Body load =
        () ->
            guarded(
                () -> {
                  if (!cache.containsKey("key")) cache.put("key", created.incrementAndGet());
                });
    together(load, load);
    check(created.get() == 1);
  }

  static void lockUpgrade() throws Exception {
    ReadWriteLock lock = new ReentrantReadWriteLock();
    Body initialize =
        () -> {
          lock.readLock().lock();
          boolean absent = plain == 0;
          lock.readLock().unlock();
          lock.writeLock().lock();
          if (fixed ? plain == 0 : absent) plain++;
          lock.writeLock().unlock();
        };
    together(initialize, initialize);
    check(plain == 1);
  }

  static void parallelStream() {
    AtomicInteger sum = new AtomicInteger();
    IntStream.range(0, 6)
        .parallel()
        .forEach(
            i -> {
              if (fixed) sum.addAndGet(1);
              else sum.set(sum.get() + 1);
            });
    check(sum.get() == 6);
  }

  static void aba() throws Exception {
    AtomicStampedReference<Integer> top = new AtomicStampedReference<>(0, 0);
    AtomicIntegerArray next = new AtomicIntegerArray(new int[] {1, 2, -1});
    AtomicIntegerArray taken = new AtomicIntegerArray(3);
    int step = fixed ? 1 : 0;
    Callable<Integer> pop =
        () -> {
          for (int[] stamp = {0}; ; ) {
            Integer node = top.get(stamp);
            if (node < 0) return node;
            if (top.compareAndSet(node, next.get(node), stamp[0], stamp[0] + step)) {
              check(taken.getAndSet(node, 1) == 0);
              return node;
            }
          }
        };
    together(
        pop::call,
        () -> {
          int first = pop.call();
          pop.call();
          taken.set(first, 0);
          int[] stamp = {0};
          Integer old;
          do {
            old = top.get(stamp);
            next.set(first, old);
          } while (!top.compareAndSet(old, first, stamp[0], stamp[0] + step));
        });
    pop.call();
  }

  // Order violations.

  static void useBeforeInitialization() throws Exception {
    if (fixed) resource = "ready";
    Thread user = start(() -> resource.toString());
    resource = "ready";
    user.join();
  }

  static void useAfterClose() throws Exception {
    resource = "open";
    together(
        () -> guarded(() -> resource = null),
        () ->
            guarded(
                () -> {
                  if (resource != null) resource.toString();
                }));
  }

  static void countDownTooEarly() throws Exception {
    CountDownLatch done = new CountDownLatch(1);
    start(
        () -> {
          if (fixed) a = 1;
          done.countDown();
          a = 1;
        });
    done.await();
    check(a == 1);
  }

  static void callbackAfterJoin() {
    CompletableFuture<Integer> answer =
        CompletableFuture.supplyAsync(() -> 42, ForkJoinPool.commonPool());
    CompletableFuture<Void> stored = answer.thenAccept(value -> a = value);
    (fixed ? stored : answer).join();
    check(a == 42);
  }

  static void submitAfterShutdown() throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(2);
    together(
        () -> guarded(pool::shutdown),
        () ->
            guarded(
                () -> {
                  if (!pool.isShutdown()) pool.execute(() -> {});
                }));
    check(pool.awaitTermination(1, TimeUnit.HOURS));
  }

  static void cancelledTimer() throws Exception {
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    Future<?> task = timer.schedule(() -> a = 1, 1, TimeUnit.HOURS);
    Thread.sleep(TimeUnit.HOURS.toMillis(fixed ? 0 : 1));
    task.cancel(false);
    timer.shutdown();
    timer.awaitTermination(1, TimeUnit.DAYS);
    check(a == 0);
  }

  static void delayedCompletion() throws Exception {
    CompletableFuture<String> reply = new CompletableFuture<>();
    reply.completeOnTimeout("late", fixed ? 60 : 30, TimeUnit.SECONDS);
    Thread.sleep(30_000);
    reply.complete("in time");
    check(reply.get().equals("in time"));
  }

  static void spinOnEarlyFlag() throws Exception {
    Thread writer =
        start(
            () -> {
              Thread.sleep(5_000);
              if (fixed) a = 1;
              flag = true;
              a = 1;
            });
    while (!flag) Thread.onSpinWait();
    check(a == 1);
    writer.join();
  }

  static void daemonNotAwaited() throws Exception {
    Thread worker = start(() -> a = 1);
    while (a == 0) Thread.yield();
    if (fixed) worker.join();
    if (worker.isAlive()) System.exit(3);
  }

  // Lost signals.

  static void lostNotify() throws Exception {
    together(
        () -> {
          boolean seen = flag;
          synchronized (LOCK) {
            if (!(fixed ? flag : seen)) LOCK.wait();
          }
        },
        () -> {
          synchronized (LOCK) {
            flag = true;
            LOCK.notify();
          }
        });
  }

  static void move(int from, int to, boolean all, boolean loops) throws InterruptedException {
    synchronized (LOCK) {
      for (boolean again = true; again && plain != from; again = loops) LOCK.wait();
      check(plain == from);
      plain = to;
      if (all) LOCK.notifyAll();
      else LOCK.notify();
    }
  }

  static void notifyForNotifyAll() throws Exception {
    Body put = () -> move(0, 1, fixed, true);
    Body take = () -> move(1, 0, fixed, true);
    together(put, take, put, take);
  }

  static void ifForWhile() throws Exception {
    Body take = () -> move(1, 0, true, fixed);
    together(
        take,
        take,
        () -> {
          move(0, 1, true, true);
          move(0, 1, true, true);
        });
  }

  static void lostConditionSignal() throws Exception {
    Lock lock = new ReentrantLock();
    Condition ready = lock.newCondition();
    together(
        () -> {
          lock.lock();
          if (!fixed || !flag) ready.await();
          lock.unlock();
        },
        () -> {
          lock.lock();
          flag = true;
          ready.signal();
          lock.unlock();
        });
  }

  static void lostUnpark() throws Exception {
    AtomicReference<Thread> waiter = new AtomicReference<>();
    together(
        () -> {
          if (fixed) waiter.set(Thread.currentThread());
          while (!flag) {
            waiter.set(Thread.currentThread());
            LockSupport.park();
          }
        },
        () -> {
          flag = true;
          LockSupport.unpark(waiter.get());
        });
  }

  static void swallowedInterrupt() throws Exception {
    BlockingQueue<String> queue = new LinkedBlockingQueue<>();
    Thread worker =
        start(
            () -> {
              if (!fixed) Thread.interrupted();
              try {
                queue.take();
              } catch (InterruptedException stopped) {
                a = 1;
              }
            });
    worker.interrupt();
    worker.join();
    check(a == 1);
  }

  // Deadlocks.

  static void nest(Object outer, Object inner) {
    synchronized (outer) {
      synchronized (inner) {
        plain++;
      }
    }
  }

  static void lockOrder() throws Exception {
    together(() -> nest(LOCK, OTHER), () -> nest(fixed ? LOCK : OTHER, fixed ? OTHER : LOCK));
  }

  static void philosophers() throws Exception {
    Semaphore[] forks = new Semaphore[5];
    Arrays.setAll(forks, i -> new Semaphore(1));
    Body[] diners = new Body[forks.length];
    Arrays.setAll(
        diners,
        i ->
            () -> {
              int j = (i + 1) % forks.length;
              forks[fixed ? Math.min(i, j) : i].acquire();
              forks[fixed ? Math.max(i, j) : j].acquire();
              forks[i].release();
              forks[j].release();
            });
    together(diners);
  }

  static void lockLeftByDeadThread() throws Exception {
    Lock lock = new ReentrantLock();
    Body visit =
        () -> {
          lock.lock();
          if (!flag && b == 1 && !fixed) return;
          flag = true;
          lock.unlock();
        };
    together(
        visit,
        () -> {
          b = 1;
          visit.run();
        });
  }

  static void poolStarvation() throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(fixed ? 3 : 2);
    Callable<Integer> outer = () -> pool.submit(() -> 1).get();
    Future<Integer> first = pool.submit(outer);
    check(pool.submit(outer).get() + first.get() == 2);
  }

  static void lostUpdateThroughMethodReferences() throws Exception {
    AtomicInteger count = new AtomicInteger();
    java.util.function.IntSupplier get = count::get;
    java.util.function.ObjIntConsumer<AtomicInteger> set = AtomicInteger::set;
    Body await = OTHER::wait;
    Body signal = OTHER::notifyAll;
    Body increment = () -> guarded(() -> set.accept(count, get.getAsInt() + 1));
    start(
        () -> {
          increment.run();
          synchronized (OTHER) {
            flag = true;
            signal.run();
          }
        });
    increment.run();
    synchronized (OTHER) {
      while (!flag) await.run();
    }
    check(count.get() == 2);
  }

  // Many threads.

  static void oneOfFiftyLate() throws Exception {
    AtomicInteger arrived = new AtomicInteger();
    Body[] bodies = new Body[50];
    Arrays.setAll(bodies, i -> () -> check(arrived.incrementAndGet() < 50 || i != 7 || fixed));
    together(bodies);
  }

  static void halfWrittenByMany() throws Exception {
    crowd(
        100,
        () ->
            guarded(
                () -> {
                  a = 1;
                  b = 1;
                }),
        () -> guarded(() -> check(a == 0 || b == 1)));
  }
}
