package dev.redflag.instrument.flow;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The part of a constructor that runs before {@code super(...)} or {@code this(...)} returns. The
 * verifier accepts an exception handler there only if its frame names the uninitialized {@code
 * this}.
 */
@NullMarked
public final class Prologue {
  private static final Prologue NONE = new Prologue(Set.of());

  private final Set<AbstractInsnNode> instructions;

  private Prologue(Set<AbstractInsnNode> instructions) {
    this.instructions = instructions;
  }

  /** Finds the prologue of a method that has not been woven yet. */
  static Prologue of(MethodNode method, String owner) {
    return method.name.equals("<init>") && callsMethods(method)
        ? new Prologue(Uninitialized.prologue(method, owner))
        : NONE;
  }

  /** Spares the data-flow analysis for the many constructors that only assign fields. */
  private static boolean callsMethods(MethodNode method) {
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof MethodInsnNode call && !call.name.equals("<init>")) {
        return true;
      }
    }
    return false;
  }

  /** Whether a method call runs while {@code this} is uninitialized. */
  public boolean contains(AbstractInsnNode call) {
    return instructions.contains(call);
  }

  /**
   * The locals for a handler that needs only a monitor: that variable, and each variable that holds
   * the uninitialized {@code this} in the expanded frame of the code that the handler covers.
   */
  public static List<Object> localsWithMonitor(FrameNode covered, int monitor) {
    List<Object> types = covered.local == null ? new ArrayList<>() : covered.local;
    Object[] slots = FrameLocals.slots(types, Math.max(2 * types.size(), monitor + 1));
    Object[] kept = new Object[slots.length];
    Arrays.fill(kept, Opcodes.TOP);
    for (int i = 0; i < slots.length; i++) {
      if (Opcodes.UNINITIALIZED_THIS.equals(slots[i])) {
        kept[i] = slots[i];
      }
    }
    kept[monitor] = "java/lang/Object";
    return FrameLocals.types(kept);
  }
}
