package dev.redflag.instrument.weave;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodNode;

/**
 * Turns expanded stack map frames into compressed ones. ASM's writer can do that too, but it first
 * looks up every type of every frame in its tables, although most frames repeat the previous one.
 */
@NullMarked
final class FrameCompressor extends MethodVisitor {
  /** The most locals that one frame can append or remove (JVMS 4.7.4). */
  private static final int MAX_DIFFERENCE = 3;

  private final String owner;
  private final MethodNode method;
  private boolean first = true;

  /** The locals of the previous frame, or null if they are not known. */
  private Object @Nullable [] previous;

  /** Creates a visitor for a method of the class with the internal name {@code owner}. */
  FrameCompressor(MethodVisitor next, String owner, MethodNode method) {
    super(Opcodes.ASM9, next);
    this.owner = owner;
    this.method = method;
  }

  @Override
  public void visitFrame(int type, int numLocal, Object[] local, int numStack, Object[] stack) {
    Object[] before = first ? implicitLocals() : previous;
    first = false;
    if (type != Opcodes.F_NEW) {
      previous = null;
      super.visitFrame(type, numLocal, local, numStack, stack);
      return;
    }

    previous = local; // A FrameNode passes a new array of exactly numLocal elements.
    int added = before == null ? 0 : numLocal - before.length;
    if (before == null
        || Math.abs(added) > MAX_DIFFERENCE
        || numStack > (added == 0 ? 1 : 0)
        || !startAlike(before, local)) {
      super.visitFrame(Opcodes.F_FULL, numLocal, local, numStack, stack);
    } else if (added > 0) {
      Object[] appended = Arrays.copyOfRange(local, before.length, numLocal);
      super.visitFrame(Opcodes.F_APPEND, added, appended, 0, null);
    } else if (added < 0) {
      super.visitFrame(Opcodes.F_CHOP, -added, null, 0, null);
    } else {
      super.visitFrame(numStack == 0 ? Opcodes.F_SAME : Opcodes.F_SAME1, 0, null, numStack, stack);
    }
  }

  /** Returns the locals of the frame that the descriptor implies (JVMS 4.10.1.6). */
  private Object[] implicitLocals() {
    List<Object> locals = new ArrayList<>();
    if ((method.access & Opcodes.ACC_STATIC) == 0) {
      locals.add(method.name.equals("<init>") ? Opcodes.UNINITIALIZED_THIS : owner);
    }
    for (Type parameter : Type.getArgumentTypes(method.desc)) {
      locals.add(
          switch (parameter.getSort()) {
            case Type.OBJECT, Type.ARRAY -> parameter.getInternalName();
            case Type.LONG -> Opcodes.LONG;
            case Type.FLOAT -> Opcodes.FLOAT;
            case Type.DOUBLE -> Opcodes.DOUBLE;
            default -> Opcodes.INTEGER;
          });
    }
    return locals.toArray();
  }

  private static boolean startAlike(Object[] one, Object[] other) {
    for (int i = Math.min(one.length, other.length) - 1; i >= 0; i--) {
      if (!one[i].equals(other[i])) {
        return false;
      }
    }
    return true;
  }
}
