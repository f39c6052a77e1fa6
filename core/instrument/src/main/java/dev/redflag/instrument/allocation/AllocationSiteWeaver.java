package dev.redflag.instrument.allocation;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Inserts the calls of {@code AllocationSiteHook} at selected allocation sites and in all
 * constructors. It adds only straight-line code, so frames stay valid.
 */
@NullMarked
public final class AllocationSiteWeaver {
  private static final String HOOK = "java/redflag/AllocationSiteHook";
  private static final String CONSTRUCTOR = "<init>";

  /** Selects allocation sites. */
  public interface Selectors {
    /** Returns one bit for each selector that matches an allocation, or 0 if none does. */
    int at(String className, String method, int line);
  }

  private final MethodCode code;
  private final Selectors selectors;

  /** The selectors of each {@code new} whose constructor call is still to come. */
  private final Deque<Integer> unconstructed = new ArrayDeque<>();

  /** Whether this is a constructor whose local variable 0 still holds {@code this}. */
  private boolean holdsThis;

  private int line = -1;

  private AllocationSiteWeaver(MethodCode code, Selectors selectors) {
    this.code = code;
    this.selectors = selectors;
    this.holdsThis = code.method.name.equals(CONSTRUCTOR);
  }

  /** Requests the hooks of a class. */
  public static void weave(ReceivedClass received, Selectors selectors) {
    for (MethodCode code : received.methods(MethodHooks.Layer.INNER)) {
      new AllocationSiteWeaver(code, selectors).weave();
    }
  }

  private void weave() {
    for (AbstractInsnNode insn : code.original) {
      int opcode = insn.getOpcode();
      if (insn instanceof LineNumberNode number) {
        line = number.line;
      } else if (opcode >= Opcodes.ISTORE && opcode <= Opcodes.ASTORE) {
        holdsThis &= ((VarInsnNode) insn).var != 0;
      } else if (opcode == Opcodes.NEWARRAY || opcode == Opcodes.ANEWARRAY) {
        reportArray(insn, 1);
      } else if (insn instanceof MultiANewArrayInsnNode array) {
        reportArray(insn, array.dims);
      } else if (opcode == Opcodes.NEW) {
        // The fields of JDK objects are not grouped into units.
        unconstructed.push(((TypeInsnNode) insn).desc.startsWith("java/") ? 0 : selectorsHere());
      } else if (insn instanceof MethodInsnNode call && call.name.equals(CONSTRUCTOR)) {
        reportConstructor(call);
      }
    }
  }

  private void reportConstructor(MethodInsnNode call) {
    Integer selected = unconstructed.poll();
    if (selected != null && selected != 0) {
      code.before(
          call,
          new LdcInsnNode(call.owner.replace('/', '.')),
          new LdcInsnNode(selected),
          hook("constructing", "(Ljava/lang/String;I)V"));
    } else if (selected == null && holdsThis && isOwnOrSuperclass(call.owner)) {
      code.after(
          call, new VarInsnNode(Opcodes.ALOAD, 0), hook("initialized", "(Ljava/lang/Object;)V"));
    }
  }

  private boolean isOwnOrSuperclass(String type) {
    return type.equals(code.owner.name) || type.equals(code.owner.superName);
  }

  private void reportArray(AbstractInsnNode allocation, int dimensions) {
    int selected = selectorsHere();
    if (selected != 0) {
      code.after(
          allocation,
          new InsnNode(Opcodes.DUP), // array array
          new LdcInsnNode(dimensions),
          new LdcInsnNode(selected),
          hook("arrayCreated", "(Ljava/lang/Object;II)V")); // array
    }
  }

  private int selectorsHere() {
    return selectors.at(code.className(), code.method.name, line);
  }

  private static AbstractInsnNode hook(String name, String descriptor) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOK, name, descriptor, false);
  }
}
