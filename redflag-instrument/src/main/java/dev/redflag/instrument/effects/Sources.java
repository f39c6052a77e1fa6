package dev.redflag.instrument.effects;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.analysis.Value;

/**
 * Where a value may come from. Copies, casts and arithmetic keep the sources of their operands.
 *
 * @param ids indexes of {@link CodeStep steps}, parameters, and the constants of this class
 */
public record Sources(int size, List<Integer> ids) implements Value {
  public static final int NULL = -1;
  public static final int CONSTANT = -2;
  static final int OTHER = -3;
  private static final int FIRST_PARAMETER = -4;
  private static final int MAX_IDS = 4;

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
        || (other instanceof Sources that && size == that.size && ids.equals(that.ids));
  }

  @Override
  public int hashCode() {
    return ids.hashCode();
  }

  Sources with(Sources other) {
    if (ids.size() >= MAX_IDS) {
      return this;
    }
    List<Integer> all = ids;
    for (int i = 0; i < other.ids.size(); i++) {
      if (!ids.contains(other.ids.get(i))) {
        Integer[] more = all.toArray(new Integer[all.size() + 1]);
        more[all.size()] = other.ids.get(i);
        all = List.of(more);
      }
    }
    return all.size() == ids.size() ? this : new Sources(size, all);
  }
}
