package dev.redflag.instrument.effects;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.analysis.Value;

/**
 * Where a value may come from. Copies, casts and arithmetic keep the sources of their operands.
 *
 * @param ids indexes of {@link CodeStep steps}, parameters, and the constants of this class
 * @param shape that of a constant, {@link #SUM} or 0
 */
public record Sources(int size, List<Integer> ids, int shape) implements Value {
  public static final int NULL = -1;
  public static final int CONSTANT = -2;

  /** The shape of the constant 1. */
  public static final int ONE = 1;

  /** The shape of a value that may be a sum or a difference. */
  public static final int SUM = 2;

  /** The shape of the constant 0, which is also {@code false}. Larger constants follow it. */
  public static final int ZERO = 4;

  static final int OTHER = -3;
  private static final int FIRST_PARAMETER = -4;
  private static final int MAX_IDS = 4;

  /** The values with one small id, by size and id. Nearly all operands of all steps are these. */
  private static final Sources[][] COMMON = new Sources[2][512];

  private static final int FIRST_COMMON = -32;

  static {
    for (int size = 1; size <= COMMON.length; size++) {
      for (int i = 0; i < COMMON[size - 1].length; i++) {
        COMMON[size - 1][i] = new Sources(size, List.of(FIRST_COMMON + i), 0);
      }
    }
  }

  /** Returns a value without a shape. */
  static Sources of(int size, List<Integer> ids) {
    int index = ids.size() == 1 ? ids.get(0) - FIRST_COMMON : -1;
    return (index >= 0 && index < COMMON[size - 1].length)
        ? COMMON[size - 1][index]
        : new Sources(size, ids, 0);
  }

  /** Returns a constant that is not negative. */
  static Sources ofConstant(int number) {
    return new Sources(1, List.of(CONSTANT), number == 1 ? ONE : ZERO * (number + 1));
  }

  /** Returns the small constant that this value certainly is, or -1. */
  public int constant() {
    return shape == ONE ? 1 : (shape / ZERO) - 1;
  }

  /** Returns true if the value has a shape. */
  public boolean has(int wanted) {
    return shape == wanted;
  }

  /** Converts between an id and a parameter's index. It is negative for the id of anything else. */
  public static int parameter(int idOrIndex) {
    return FIRST_PARAMETER - idOrIndex;
  }

  @Override
  public int getSize() {
    return size;
  }

  /** The analyzer mostly compares a value with itself, for which a record has no shortcut. */
  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof Sources that
            && size == that.size
            && shape == that.shape
            && ids.equals(that.ids));
  }

  @Override
  public int hashCode() {
    return ids.hashCode();
  }

  Sources with(Sources other) {
    int both = (shape == other.shape) ? shape : ((shape | other.shape) & SUM);
    List<Integer> all = ids;
    for (int i = 0; i < other.ids.size() && ids.size() < MAX_IDS; i++) {
      if (!ids.contains(other.ids.get(i))) {
        Integer[] more = all.toArray(new Integer[all.size() + 1]);
        more[all.size()] = other.ids.get(i);
        all = List.of(more);
      }
    }
    return (all.size() == ids.size() && both == shape) ? this : new Sources(size, all, both);
  }
}
