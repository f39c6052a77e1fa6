// A parallel stream adds to a plain field. "fixed" locks.
import java.util.stream.IntStream;

public class ParallelSum {
  static int sum;

  public static void main(String[] args) {
    IntStream.range(0, 100)
        .parallel()
        .forEach(
            i -> {
              if (args.length > 0)
                synchronized (ParallelSum.class) {
                  sum += i;
                }
              else sum += i;
            });
    assert sum == 4950 : sum;
  }
}
