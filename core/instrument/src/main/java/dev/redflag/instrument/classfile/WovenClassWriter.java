package dev.redflag.instrument.classfile;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Writes an instrumented class, and computes the stack size and the number of locals of each method
 * that changed. It keeps the frames that it is given and never loads a class.
 *
 * <p>Use this instead of {@link ClassWriter#COMPUTE_MAXS}. For class files of version 51 or later,
 * ASM takes the stack size at each jump target from its frame. But HotSpot discards the frames of
 * classes that it does not verify, so a retransformed JDK class arrives without them. The stack
 * size would then be too small, nothing would verify it, and the JIT compiler would crash. For such
 * a class, this writer follows the control flow instead. It cannot always do so, because the
 * verifier also checks unreachable code, whose stack size only the frames give.
 */
@NullMarked
public final class WovenClassWriter extends ClassVisitor {
  private final ClassReader original;
  private final ClassWriter writer;
  private boolean predatesFrames;

  /** Creates a writer for a changed version of the class that {@code original} reads. */
  public WovenClassWriter(ClassReader original) {
    this(original, new FrameKeepingWriter(original));
  }

  private WovenClassWriter(ClassReader original, ClassWriter writer) {
    super(Opcodes.ASM9, writer);
    this.original = original;
    this.writer = writer;
  }

  @Override
  public void visit(
      int version,
      int access,
      String name,
      @Nullable String signature,
      @Nullable String superName,
      String @Nullable [] interfaces) {
    super.visit(version, access, name, signature, superName, interfaces);
    predatesFrames = (version & 0xFFFF) < Opcodes.V1_6;
    if ((version & 0xFFFF) >= Opcodes.V1_7 && MissingFrames.in(original)) {
      writer.setFlags(ClassWriter.COMPUTE_MAXS); // Undoes the choice that visit() has just made.
    }
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    MethodVisitor out = super.visitMethod(access, name, descriptor, signature, exceptions);
    if (!predatesFrames) {
      return out;
    }
    // Some old compilers wrote frames into Java 5 classes. The JVM ignores them, and ASM refuses
    // them.
    return new MethodVisitor(Opcodes.ASM9, out) {
      @Override
      public void visitFrame(
          int type,
          int numLocal,
          Object @Nullable [] local,
          int numStack,
          Object @Nullable [] stack) {}
    };
  }

  /** Returns the class file. */
  public byte[] toByteArray() {
    return writer.toByteArray();
  }

  private static final class FrameKeepingWriter extends ClassWriter {
    FrameKeepingWriter(ClassReader reader) {
      super(reader, COMPUTE_MAXS);
    }

    @Override
    protected String getCommonSuperClass(String one, String other) {
      throw new IllegalStateException("a frame would need the common superclass of " + one);
    }
  }
}
