package dev.redflag.benchmarks.real;

import dev.redflag.benchmarks.Size;
import dev.redflag.benchmarks.SplitWork;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.schedulers.Schedulers;
import org.jspecify.annotations.NullMarked;

/** RxJava: pipelines that cross schedulers. */
@NullMarked
public final class RxJava extends SplitWork {
  private static final int ITEMS = 20_000;

  @Override
  protected int jobs(Size size) {
    return size.pick(8, 64);
  }

  @Override
  protected boolean runJob(int job, Size size) {
    long sum =
        Flowable.range(0, ITEMS)
            .subscribeOn(Schedulers.computation())
            .map(i -> 2L * i)
            .observeOn(Schedulers.computation())
            .buffer(16)
            .flatMap(Flowable::fromIterable, 4)
            .filter(value -> value % 4 == 0)
            .reduce(0L, Long::sum)
            .blockingGet();
    return sum == (long) ITEMS * (ITEMS / 2 - 1);
  }
}
