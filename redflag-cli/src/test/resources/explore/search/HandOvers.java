import java.util.*;
import java.util.concurrent.*;
import java.util.stream.*;

/** Each way of handing work to a pool lets two threads race on one field. */
public class HandOvers {
  static int count;

  static int add() {
    return ++count;
  }

  static ForkJoinTask<Integer> task() {
    return ForkJoinTask.adapt(HandOvers::add);
  }

  public static void main(String[] args) throws Exception {
    List<Callable<Integer>> two = List.of(HandOvers::add, HandOvers::add);
    switch (args[0]) {
      case "collect" -> Stream.of(1, 2).parallel().map(i -> add()).toList();
      case "setAll" -> Arrays.parallelSetAll(new int[4], i -> add());
      case "invokeAll" -> ForkJoinTask.invokeAll(task(), task());
      case "commonPool" -> ForkJoinPool.commonPool().invokeAll(two);
      case "executor" -> Executors.newFixedThreadPool(2).invokeAll(two);
      case "futures" ->
          CompletableFuture.allOf(
                  CompletableFuture.runAsync(HandOvers::add),
                  CompletableFuture.runAsync(HandOvers::add))
              .join();
      case "map" ->
          new ConcurrentHashMap<>(Map.of(0, 0, 3, 3, 4, 4, 7, 7)).forEachKey(1, key -> add());
      default -> throw new IllegalArgumentException(args[0]);
    }
  }
}
