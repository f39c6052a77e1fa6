package dev.redflag.instrument.classfile;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Adds local variables to expanded stack map frames. */
@NullMarked
public final class FrameLocals {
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
}
