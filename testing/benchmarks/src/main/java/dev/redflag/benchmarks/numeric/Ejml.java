package dev.redflag.benchmarks.numeric;

import dev.redflag.benchmarks.Size;
import dev.redflag.benchmarks.SplitWork;
import java.util.Random;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.MatrixFeatures_DDRM;
import org.ejml.dense.row.RandomMatrices_DDRM;
import org.jspecify.annotations.NullMarked;

/** EJML: inverts and multiplies dense matrices. */
@NullMarked
public final class Ejml extends SplitWork {
  @Override
  protected int jobs(Size size) {
    return size.pick(4, 8);
  }

  @Override
  protected boolean runJob(int job, Size size) {
    int n = size.pick(100, 250);
    DMatrixRMaj matrix = RandomMatrices_DDRM.symmetricPosDef(n, new Random(job));
    DMatrixRMaj inverse = new DMatrixRMaj(n, n);
    DMatrixRMaj product = new DMatrixRMaj(n, n);
    CommonOps_DDRM.invert(matrix, inverse);
    CommonOps_DDRM.mult(matrix, inverse, product);
    return MatrixFeatures_DDRM.isIdentity(product, 1e-8);
  }
}
