package dev.redflag.repeat.launch;

import java.util.function.Predicate;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Creates filters of JUnit 4. Their type is an abstract class, which a proxy cannot extend. */
final class Junit4Filter extends ClassLoader {
  private static final String BASE = "org/junit/runner/manipulation/Filter";
  private static final String NAME = "dev/redflag/repeat/launch/SelectedTests";
  private static final String PREDICATE = "java/util/function/Predicate";
  private static final String FIELD = "accepts";

  private Junit4Filter() {
    super(getSystemClassLoader());
  }

  /** Returns a filter that keeps the descriptions that a predicate accepts. */
  static Object of(Predicate<Object> accepts) throws ReflectiveOperationException {
    byte[] bytes = generate();
    Class<?> type = new Junit4Filter().defineClass(NAME.replace('/', '.'), bytes, 0, bytes.length);
    Object filter = type.getConstructor().newInstance();
    type.getField(FIELD).set(filter, accepts);
    return filter;
  }

  private static byte[] generate() {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    writer.visit(Opcodes.V1_8, Opcodes.ACC_PUBLIC, NAME, null, BASE, null);
    writer.visitField(Opcodes.ACC_PUBLIC, FIELD, 'L' + PREDICATE + ';', null, null);

    MethodVisitor code = begin(writer, "<init>", "()V");
    code.visitVarInsn(Opcodes.ALOAD, 0);
    code.visitMethodInsn(Opcodes.INVOKESPECIAL, BASE, "<init>", "()V", false);
    end(code, Opcodes.RETURN);

    code = begin(writer, "shouldRun", "(Lorg/junit/runner/Description;)Z");
    code.visitVarInsn(Opcodes.ALOAD, 0);
    code.visitFieldInsn(Opcodes.GETFIELD, NAME, FIELD, 'L' + PREDICATE + ';');
    code.visitVarInsn(Opcodes.ALOAD, 1);
    code.visitMethodInsn(Opcodes.INVOKEINTERFACE, PREDICATE, "test", "(Ljava/lang/Object;)Z", true);
    end(code, Opcodes.IRETURN);

    code = begin(writer, "describe", "()Ljava/lang/String;");
    code.visitLdcInsn("the tests of the ordinary run");
    end(code, Opcodes.ARETURN);
    return writer.toByteArray();
  }

  private static MethodVisitor begin(ClassWriter writer, String name, String descriptor) {
    return writer.visitMethod(Opcodes.ACC_PUBLIC, name, descriptor, null, null);
  }

  private static void end(MethodVisitor code, int opcode) {
    code.visitInsn(opcode);
    code.visitMaxs(0, 0);
  }
}
