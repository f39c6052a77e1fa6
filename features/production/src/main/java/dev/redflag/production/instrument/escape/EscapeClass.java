package dev.redflag.production.instrument.escape;

import dev.redflag.instrument.classfile.ClassShape;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/** What the emitters of the escape analysis know about the class that they instrument. */
@NullMarked
final class EscapeClass {
  /** The injected field that is true while an object is local to one thread. */
  static final String MARK = "$redflag$local";

  /** The internal name. */
  final String name;

  /** Whether the class gets the field {@link #MARK}. */
  final boolean marked;

  final boolean isFinal;

  private final ClassShape shape;
  private final boolean hasFinalizer;
  private boolean alwaysTracked;

  EscapeClass(ClassShape shape, EscapeWeaver.Kind kind) {
    this.shape = shape;
    name = shape.internalName;
    isFinal = (shape.access & Opcodes.ACC_FINAL) != 0;
    marked = kind == EscapeWeaver.Kind.MARKED && isRoot(shape.superName) && !shape.isInterface();
    hasFinalizer = shape.member("finalize", "()V") != null;
    boolean hasClassConstants = shape.version >= Opcodes.V1_5;
    alwaysTracked = isMarkSufficient() && hasClassConstants && shape.supertypes.size() == 1;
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
    ClassShape.Member own = call.owner.equals(name) ? shape.member(call.name, call.desc) : null;
    return own != null && ((own.access() & Opcodes.ACC_STATIC) != 0 || !shape.isInterface());
  }
}
