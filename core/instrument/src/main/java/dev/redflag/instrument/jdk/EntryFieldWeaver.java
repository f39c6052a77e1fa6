package dev.redflag.instrument.jdk;

import dev.redflag.runtime.shadow.EntryFields;
import java.lang.reflect.Constructor;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Gives the objects of a JDK class the {@linkplain EntryFields field for their sync object}.
 *
 * <p>A field can only be added while a class loads, and the node class of {@code ConcurrentHashMap}
 * always loads before the agent. The map is therefore changed to allocate a subclass of its node.
 */
@NullMarked
public final class EntryFieldWeaver extends ClassVisitor {
  /** The internal name of the class that {@link #mapNodeClass} generates. */
  public static final String MAP_NODE = "java/util/concurrent/RedflagMapNode";

  /** The internal name of the class that allocates map nodes. */
  public static final String MAP = "java/util/concurrent/ConcurrentHashMap";

  private static final String JDK_NODE = MAP + "$Node";
  private static final List<String> NODE_CONSTRUCTORS =
      List.of(
          "(ILjava/lang/Object;Ljava/lang/Object;)V",
          "(ILjava/lang/Object;Ljava/lang/Object;L" + JDK_NODE + ";)V");

  private final boolean isMap;

  /** False for the map, for an interface, and for a class file that has the field already. */
  private boolean needsField;

  EntryFieldWeaver(ClassVisitor next, String internalName) {
    super(Opcodes.ASM9, next);
    this.isMap = internalName.equals(MAP);
  }

  /** Returns the class file of the node subclass, which the boot loader must define. */
  public static byte[] mapNodeClass() {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    int access = Opcodes.ACC_FINAL | Opcodes.ACC_SUPER | Opcodes.ACC_SYNTHETIC;
    writer.visit(Opcodes.V17, access, MAP_NODE, null, JDK_NODE, null);
    declareField(writer);
    for (String descriptor : NODE_CONSTRUCTORS) {
      MethodVisitor code = writer.visitMethod(0, "<init>", descriptor, null, null);
      code.visitVarInsn(Opcodes.ALOAD, 0);
      int local = 1;
      for (Type parameter : Type.getArgumentTypes(descriptor)) {
        code.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), local++);
      }
      code.visitMethodInsn(Opcodes.INVOKESPECIAL, JDK_NODE, "<init>", descriptor, false);
      code.visitInsn(Opcodes.RETURN);
      code.visitMaxs(0, 0);
    }
    return writer.toByteArray();
  }

  /** Returns true if the subclass has exactly the constructors of this JDK's node class. */
  public static boolean fitsMapNode(Class<?> jdkNode) {
    int matching = 0;
    for (Constructor<?> constructor : jdkNode.getDeclaredConstructors()) {
      if (!NODE_CONSTRUCTORS.contains(Type.getConstructorDescriptor(constructor))) {
        return false;
      }
      matching++;
    }
    return matching == NODE_CONSTRUCTORS.size();
  }

  private static void declareField(ClassVisitor to) {
    int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_TRANSIENT | Opcodes.ACC_SYNTHETIC;
    to.visitField(access, EntryFields.NAME, "Ljava/lang/Object;", null, null).visitEnd();
  }

  @Override
  public void visit(
      int version,
      int access,
      String name,
      @Nullable String signature,
      @Nullable String superName,
      String @Nullable [] interfaces) {
    needsField = !isMap && (access & Opcodes.ACC_INTERFACE) == 0;
    super.visit(version, access, name, signature, superName, interfaces);
  }

  @Override
  public FieldVisitor visitField(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      @Nullable Object value) {
    needsField &= !name.equals(EntryFields.NAME);
    return super.visitField(access, name, descriptor, signature, value);
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
    return isMap ? new NodeAllocations(next) : next;
  }

  @Override
  public void visitEnd() {
    if (needsField) {
      declareField(cv);
    }
    super.visitEnd();
  }

  private static final class NodeAllocations extends MethodVisitor {
    NodeAllocations(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
      super.visitTypeInsn(opcode, opcode == Opcodes.NEW && type.equals(JDK_NODE) ? MAP_NODE : type);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      boolean constructsNode = owner.equals(JDK_NODE) && name.equals("<init>");
      super.visitMethodInsn(
          opcode, constructsNode ? MAP_NODE : owner, name, descriptor, isInterface);
    }
  }
}
