package dev.redflag.instrument.allocation;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodNode;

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

  private AllocationSiteWeaver() {}

  /** Requests the hooks of a class. */
  public static void weave(ReceivedClass received, Selectors selectors) {
    for (MethodCode code : received.methods(MethodHooks.Layer.INNER)) {
      MethodNode out = new MethodNode();
      code.rewrite(new MethodWeaver(out, received.reader, code.method.name, selectors), out);
    }
  }

  private static final class MethodWeaver extends MethodVisitor {
    private final ClassReader owner;
    private final String method;
    private final Selectors selectors;

    /** The selectors of each {@code new} whose constructor call is still to come. */
    private final Deque<Integer> unconstructed = new ArrayDeque<>();

    /** Whether this is a constructor whose local variable 0 still holds {@code this}. */
    private boolean holdsThis;

    private int line = -1;

    MethodWeaver(MethodVisitor out, ClassReader owner, String method, Selectors selectors) {
      super(Opcodes.ASM9, out);
      this.owner = owner;
      this.method = method;
      this.selectors = selectors;
      this.holdsThis = method.equals(CONSTRUCTOR);
    }

    @Override
    public void visitLineNumber(int number, Label start) {
      line = number;
      super.visitLineNumber(number, start);
    }

    @Override
    public void visitVarInsn(int opcode, int local) {
      if (local == 0 && opcode >= Opcodes.ISTORE && opcode <= Opcodes.ASTORE) {
        holdsThis = false;
      }
      super.visitVarInsn(opcode, local);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
      super.visitIntInsn(opcode, operand);
      if (opcode == Opcodes.NEWARRAY) {
        reportArray(1);
      }
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
      super.visitTypeInsn(opcode, type);
      if (opcode == Opcodes.ANEWARRAY) {
        reportArray(1);
      } else if (opcode == Opcodes.NEW) {
        // The fields of JDK objects are not grouped into units.
        unconstructed.push(type.startsWith("java/") ? 0 : selectorsHere());
      }
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
      super.visitMultiANewArrayInsn(descriptor, dimensions);
      reportArray(dimensions);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String type, String name, String descriptor, boolean isInterface) {
      boolean constructs = name.equals(CONSTRUCTOR);
      boolean constructsThis = constructs && unconstructed.isEmpty() && isOwnOrSuperclass(type);
      Integer selected = constructs ? unconstructed.poll() : null;
      if (selected != null && selected != 0) {
        super.visitLdcInsn(type.replace('/', '.'));
        super.visitLdcInsn(selected);
        callHook("constructing", "(Ljava/lang/String;I)V");
      }
      super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
      if (constructsThis && holdsThis) {
        super.visitVarInsn(Opcodes.ALOAD, 0);
        callHook("initialized", "(Ljava/lang/Object;)V");
      }
    }

    private boolean isOwnOrSuperclass(String type) {
      return type.equals(owner.getClassName()) || type.equals(owner.getSuperName());
    }

    private void reportArray(int dimensions) {
      int selected = selectorsHere();
      if (selected != 0) {
        super.visitInsn(Opcodes.DUP); // array array
        super.visitLdcInsn(dimensions);
        super.visitLdcInsn(selected);
        callHook("arrayCreated", "(Ljava/lang/Object;II)V"); // array
      }
    }

    private int selectorsHere() {
      return selectors.at(owner.getClassName().replace('/', '.'), method, line);
    }

    private void callHook(String name, String descriptor) {
      super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, name, descriptor, false);
    }
  }
}
