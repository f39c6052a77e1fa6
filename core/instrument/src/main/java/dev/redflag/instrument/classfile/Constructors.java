package dev.redflag.instrument.classfile;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Finds out whether the constructors of a class may let {@code this} escape, and which fields they
 * assign afterwards. Every use of {@code this} counts, except as the object of a field access or of
 * another constructor. It runs for most classes, so it counts loads instead of following values.
 */
@NullMarked
final class Constructors extends ClassVisitor {
  /** The fields that are assigned after the superclass's constructor has returned. */
  final Set<String> assigned = new HashSet<>();

  /** Those of them that are assigned after this class may have let the object escape. */
  final Set<String> assignedAfterEscape = new HashSet<>();

  boolean leak;

  private final String className;

  private Constructors(String className) {
    super(Opcodes.ASM9);
    this.className = className;
  }

  static Constructors of(ClassReader reader) {
    Constructors found = new Constructors(reader.getClassName());
    reader.accept(found, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return found;
  }

  @Override
  public @Nullable MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    return name.equals("<init>") ? new Uses() : null;
  }

  private final class Uses extends MethodVisitor {
    /** The loads of {@code this} that no harmless use has consumed yet. */
    private int loads;

    /** Whether {@code this} is on top of the operand stack. */
    private boolean onTop;

    private int uninitializedObjects;
    private boolean initialized;
    private boolean escaped;

    Uses() {
      super(Opcodes.ASM9);
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
      onTop = opcode == Opcodes.ALOAD && variable == 0;
      loads += onTop ? 1 : 0;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
      if (opcode == Opcodes.GETFIELD && onTop) {
        loads--;
      } else if (opcode != Opcodes.GETSTATIC && onTop) {
        escaped = true;
      }
      if (opcode == Opcodes.PUTFIELD && owner.equals(className)) {
        loads = Math.max(0, loads - 1);
        if (initialized) {
          assigned.add(name);
          escaped |= loads > 0;
          if (escaped) {
            assignedAfterEscape.add(name);
          }
        }
      }
      onTop = false;
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      if (name.equals("<init>") && uninitializedObjects == 0) {
        initialized = true;
        loads = 0;
      } else if (onTop && name.equals("getClass") && opcode == Opcodes.INVOKEVIRTUAL) {
        loads--;
      } else {
        uninitializedObjects -= name.equals("<init>") ? 1 : 0;
        escaped |= onTop && (opcode != Opcodes.INVOKESTATIC || !descriptor.startsWith("()"));
      }
      onTop = false;
    }

    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      escaped |= onTop && !descriptor.startsWith("()");
      onTop = false;
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
      uninitializedObjects += opcode == Opcodes.NEW ? 1 : 0;
      onTop &= opcode == Opcodes.CHECKCAST;
    }

    @Override
    public void visitInsn(int opcode) {
      onTop = false;
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
      onTop = false;
    }

    @Override
    public void visitLdcInsn(Object value) {
      onTop = false;
    }

    @Override
    public void visitEnd() {
      leak |= escaped || loads > 0;
    }
  }
}
