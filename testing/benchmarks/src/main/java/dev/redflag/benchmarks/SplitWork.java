package dev.redflag.benchmarks;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** A program that consists of independent jobs, which its threads divide among themselves. */
@NullMarked
public abstract class SplitWork implements Kernel {
  private boolean[] correct = new boolean[0];
  private Size size = Size.QUICK;

  /** Returns the number of jobs. */
  protected abstract int jobs(Size size);

  /** Runs one job, and returns whether its result is correct. */
  protected abstract boolean runJob(int job, Size size) throws Exception;

  @Override
  public void setUp(Size chosen) throws Exception {
    size = chosen;
    correct = new boolean[jobs(chosen)];
  }

  @Override
  public final void run(int threads) throws InterruptedException {
    Crew.Task[] tasks = new Crew.Task[threads];
    Arrays.setAll(
        tasks,
        id ->
            () -> {
              for (int job = id; job < correct.length; job += threads) {
                correct[job] = runJob(job, size);
              }
            });
    Crew.run(tasks);
  }

  @Override
  public void validate() {
    for (int job = 0; job < correct.length; job++) {
      if (!correct[job]) {
        throw new WrongResultException("job " + job + " has a wrong result");
      }
    }
  }
}
