package dev.redflag.instrument.classfile;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodNode;

/** A small change to some methods of a class. The others are copied without being decoded. */
@NullMarked
public abstract class MethodPatch extends ClassVisitor {
  private final List<String> names;
  private boolean changed;

  protected MethodPatch(String... names) {
    super(Opcodes.ASM9);
    this.names = List.of(names);
  }

  /** Returns true if a method is decoded. By default, the names given to the constructor decide. */
  protected boolean selects(String name, String descriptor) {
    return names.contains(name);
  }

  /** Changes a method, and returns false if it is not a wanted one. */
  protected abstract boolean tryPatch(MethodNode method);

  /**
   * Returns the changed class, or null if no method was changed. The patch sets the stack sizes.
   */
  protected final byte @Nullable [] applyTo(byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    ClassWriter writer = new ClassWriter(reader, 0);
    cv = writer;
    reader.accept(this, 0);
    return changed ? writer.toByteArray() : null;
  }

  /** Returns the changed class with computed stack sizes, or null if no method was changed. */
  protected final byte @Nullable [] applyComputingSizes(ClassReader reader, int flags) {
    WovenClassWriter writer = new WovenClassWriter(reader);
    cv = writer;
    reader.accept(this, flags);
    return changed ? writer.toByteArray() : null;
  }

  @Override
  public final MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
    if (!selects(name, descriptor)) {
      return next;
    }
    return new MethodNode(Opcodes.ASM9, access, name, descriptor, signature, exceptions) {
      @Override
      public void visitEnd() {
        changed |= tryPatch(this);
        accept(next);
      }
    };
  }
}
