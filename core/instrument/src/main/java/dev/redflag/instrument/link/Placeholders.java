package dev.redflag.instrument.link;

import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.site.ClassRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/**
 * Issues the placeholders of one class.
 *
 * <pre>
 *  31          23 22 21            0
 * +--------------+--+---------------+
 * |    flags     | 1|     index     |
 * +--------------+--+---------------+
 * </pre>
 *
 * <p>An emitter may set flags, and linking preserves them. A placeholder is too large for {@code
 * sipush}, so it always becomes a constant: an {@code int}, or the upper half of a {@code long}.
 * Indexes that occur in the class's own constants are skipped, so no constant is ever shared with
 * the program.
 */
public final class Placeholders {
  /** The bit that every placeholder has. Index 0 is never issued. */
  public static final int MARK = 1 << 22;

  /** The bits that linking replaces. */
  static final int NUMBER_MASK = (MARK << 1) - 1;

  private static final int CONSTANT_INTEGER = 3;
  private static final int CONSTANT_LONG = 5;

  private final Set<Integer> programConstants = new HashSet<>();
  private final int originalConstants;

  /** The target of each index, or null for a skipped index. */
  private final List<@Nullable Target> targets = new ArrayList<>();

  private final IdentityHashMap<ClassRecord, Integer> classes = new IdentityHashMap<>();
  private final Map<Integer, Integer> stateMethods = new HashMap<>();

  /** Prepares the placeholders for a class that is not instrumented yet. */
  public Placeholders(ClassReader original) {
    originalConstants = original.getItemCount();
    for (int i = 1; i < originalConstants; i++) {
      int offset = original.getItem(i);
      if (isNumber(original, offset) && (original.readInt(offset) & MARK) != 0) {
        programConstants.add(original.readInt(offset) & NUMBER_MASK);
      }
    }
    targets.add(null);
  }

  /** Returns a new placeholder. */
  public int of(Target target) {
    while (!programConstants.isEmpty() && programConstants.contains(MARK | targets.size())) {
      targets.add(null);
    }
    targets.add(target);
    return MARK | (targets.size() - 1);
  }

  /** Returns the placeholder for the number of a class. */
  public int ofClass(ClassRecord record) {
    Integer known = classes.get(record);
    if (known == null) {
      known = of(new Target.OfClass(record));
      classes.put(record, known);
    }
    return known;
  }

  /** Replaces the number in a {@link StateTable} entry with a placeholder, and keeps the flags. */
  public int ofStateMethod(int entry) {
    int number = entry & NUMBER_MASK;
    if (number <= StateTable.NEXT) {
      return entry; // These numbers are the same in every JVM.
    }
    Integer known = stateMethods.get(number);
    if (known == null) {
      known = of(new Target.OfStateMethod(number));
      stateMethods.put(number, known);
    }
    return withNumber(entry, known);
  }

  /** Replaces the number in a constant, and keeps its flags. */
  static int withNumber(int constant, int number) {
    return (constant & ~NUMBER_MASK) | (number & NUMBER_MASK);
  }

  /** Finds the placeholders in the instrumented class. Those that were not used are dropped. */
  public RelocatableClass collect(byte[] instrumented) {
    ClassReader reader = new ClassReader(instrumented);
    int[] firstConstant = new int[targets.size()];
    int[] nextConstant = new int[reader.getItemCount()];
    for (int i = originalConstants; i < reader.getItemCount(); i++) {
      int offset = reader.getItem(i);
      int index = isNumber(reader, offset) ? (reader.readInt(offset) & NUMBER_MASK) - MARK : 0;
      if (index > 0 && index < targets.size()) {
        nextConstant[i] = firstConstant[index];
        firstConstant[index] = i;
      }
    }
    List<RelocatableClass.Relocation> relocations = new ArrayList<>();
    for (int index = 1; index < targets.size(); index++) {
      Target target = targets.get(index);
      for (int i = firstConstant[index]; target != null && i != 0; i = nextConstant[i]) {
        relocations.add(new RelocatableClass.Relocation(reader.getItem(i), target));
      }
    }
    return new RelocatableClass(instrumented, relocations);
  }

  private static boolean isNumber(ClassReader reader, int offset) {
    int tag = offset == 0 ? 0 : reader.readByte(offset - 1);
    return tag == CONSTANT_INTEGER || tag == CONSTANT_LONG;
  }
}
