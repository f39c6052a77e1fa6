package dev.redflag.benchmarks.numeric;

import dev.redflag.benchmarks.Size;
import dev.redflag.benchmarks.SplitWork;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jtransforms.fft.DoubleFFT_1D;

/** JTransforms: forward and inverse Fourier transforms. */
@NullMarked
public final class Fft extends SplitWork {
  /** Below the size at which JTransforms starts threads of its own. */
  private static final int POINTS = 2_048;

  @Override
  protected int jobs(Size size) {
    return size.pick(4, 32);
  }

  @Override
  protected boolean runJob(int job, Size size) {
    DoubleFFT_1D transform = new DoubleFFT_1D(POINTS);
    double[] signal = new Random(job).doubles(2L * POINTS).toArray();
    double[] data = signal.clone();
    for (int i = 0; i < 40; i++) {
      transform.complexForward(data);
      transform.complexInverse(data, true);
    }
    return IntStream.range(0, data.length).allMatch(i -> Math.abs(data[i] - signal[i]) < 1e-9);
  }
}
