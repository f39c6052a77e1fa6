package dev.redflag.benchmarks.numeric;

import dev.redflag.benchmarks.Size;
import dev.redflag.benchmarks.SplitWork;
import java.util.Random;
import org.apache.commons.math3.linear.Array2DRowRealMatrix;
import org.apache.commons.math3.linear.ArrayRealVector;
import org.apache.commons.math3.linear.LUDecomposition;
import org.apache.commons.math3.linear.RealMatrix;
import org.apache.commons.math3.linear.RealVector;
import org.jspecify.annotations.NullMarked;

/** Commons Math: solves linear systems by LU decomposition. */
@NullMarked
public final class MathLu extends SplitWork {
  @Override
  protected int jobs(Size size) {
    return size.pick(4, 8);
  }

  @Override
  protected boolean runJob(int job, Size size) {
    int n = size.pick(120, 300);
    Random random = new Random(job);
    RealMatrix matrix = new Array2DRowRealMatrix(n, n);
    for (int row = 0; row < n; row++) {
      matrix.setRow(row, random.doubles(n).toArray());
      matrix.addToEntry(row, row, n);
    }
    RealVector expected = new ArrayRealVector(random.doubles(n).toArray());
    RealVector solution = new LUDecomposition(matrix).getSolver().solve(matrix.operate(expected));
    return solution.getDistance(expected) < 1e-9;
  }
}
