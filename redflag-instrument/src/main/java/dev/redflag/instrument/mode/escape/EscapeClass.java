package dev.redflag.instrument.mode.escape;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/** What the emitters of the escape analysis know about the class that they instrument. */
@NullMarked
final class EscapeClass {
  /** The injected field that is true while an object is local to one thread. */
  static final String MARK = "$redflag$local";

  /** The offset of the major version in a class file (JVMS 4.1). */
  private static final int VERSION_OFFSET = 6;

  /** The internal name. */
  final String name;

  /** Whether the class gets the field {@link #MARK}. */
  final boolean marked;

  final boolean isFinal;

  private final Set<String> ownMethods = new HashSet<>();
  private boolean hasFinalizer;
  private boolean alwaysTracked;

  EscapeClass(ClassReader reader, EscapeWeaver.Kind kind) {
    name = reader.getClassName();
    isFinal = (reader.getAccess() & Opcodes.ACC_FINAL) != 0;
    marked =
        kind == EscapeWeaver.Kind.MARKED
            && isRoot(reader.getSuperName())
            && (reader.getAccess() & (Opcodes.ACC_INTERFACE | Opcodes.ACC_MODULE)) == 0;
    boolean isInterface = (reader.getAccess() & Opcodes.ACC_INTERFACE) != 0;
    reader.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public @Nullable MethodVisitor visitMethod(
              int access, String method, String descriptor, String signature, String[] exceptions) {
            if ((access & Opcodes.ACC_STATIC) != 0 || !isInterface) {
              ownMethods.add(method + descriptor);
            }
            hasFinalizer |= method.equals("finalize") && descriptor.equals("()V");
            return null;
          }
        },
        ClassReader.SKIP_CODE);
    boolean hasClassConstants = reader.readUnsignedShort(VERSION_OFFSET) >= Opcodes.V1_5;
    alwaysTracked = isMarkSufficient() && hasClassConstants && reader.getInterfaces().length == 0;
  }

  /** Whether a superclass has no fields and never publishes its instances. */
  static boolean isRoot(@Nullable String className) {
    return "java/lang/Object".equals(className) || "java/lang/Record".equals(className);
  }

  /** Records a field. All fields must be recorded before the first method is instrumented. */
  void noteField(String descriptor, KeepingCalls calls) {
    alwaysTracked &= calls.isThere(Type.getType(descriptor), name);
  }

  boolean hasFinalizer() {
    return hasFinalizer;
  }

  /**
   * Whether the mark alone shows if an instance is local. The class's own code then need not look
   * up the instance's class, because the constructor has done so.
   */
  boolean isMarkSufficient() {
    return marked && !hasFinalizer;
  }

  /** Whether direct instances are certain to be tracked, so that only subclasses need a lookup. */
  boolean isAlwaysTracked() {
    return alwaysTracked;
  }

  /**
   * Whether a call targets a method that this class declares, or its override in a subclass. An
   * inherited method may be the JDK's, and so may the implementation of an interface method.
   */
  boolean declaresTarget(MethodInsnNode call) {
    return call.owner.equals(name) && ownMethods.contains(call.name + call.desc);
  }
}
