package dev.redflag.instrument.flow;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** The types of a frame's local variables, by variable instead of one after the other. */
public final class FrameLocals {
  /** Stands at the second variable of a wide value. */
  private static final Object SECOND = new Object();

  private FrameLocals() {}

  /** Returns the locals of a frame, with more types from a slot beyond them. */
  public static List<Object> with(@Nullable List<Object> locals, int slot, List<?> types) {
    List<Object> longer = new ArrayList<>(locals == null ? List.of() : locals);
    int slots = 0;
    for (Object type : longer) {
      slots += (Opcodes.LONG.equals(type) || Opcodes.DOUBLE.equals(type)) ? 2 : 1;
    }
    for (; slots < slot; slots++) {
      longer.add(Opcodes.TOP);
    }
    longer.addAll(types);
    return longer;
  }

  /** Returns the locals of a frame, with an object in a slot beyond them. */
  public static List<Object> withObject(@Nullable List<Object> locals, int slot) {
    return with(locals, slot, List.of("java/lang/Object"));
  }

  /** The type of each variable; {@code TOP} where there is none. */
  public static Object[] slots(List<Object> types, int count) {
    Object[] slots = new Object[count];
    Arrays.fill(slots, Opcodes.TOP);
    int i = 0;
    for (Object type : types == null ? List.of() : types) {
      slots[i++] = type;
      if (type == Opcodes.LONG || type == Opcodes.DOUBLE) {
        slots[i++] = SECOND;
      }
    }
    return slots;
  }

  /** The list that a frame is made of. */
  public static List<Object> types(Object[] slots) {
    List<Object> types = new ArrayList<>();
    for (Object type : slots) {
      if (type != SECOND) {
        types.add(type);
      }
    }
    while (!types.isEmpty() && types.get(types.size() - 1) == Opcodes.TOP) {
      types.remove(types.size() - 1);
    }
    return types;
  }
}
