package shop;

import java.util.List;
import java.util.concurrent.*;

final class Both {
  static <T> List<T> run(Callable<T> first, Callable<T> second) throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(2);
    CyclicBarrier start = new CyclicBarrier(2);
    try {
      Future<T> a =
          pool.submit(
              () -> {
                start.await();
                return first.call();
              });
      Future<T> b =
          pool.submit(
              () -> {
                start.await();
                return second.call();
              });
      return List.of(a.get(), b.get());
    } finally {
      pool.shutdown();
    }
  }
}
