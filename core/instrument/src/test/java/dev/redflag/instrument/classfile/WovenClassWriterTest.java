package dev.redflag.instrument.classfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

class WovenClassWriterTest {
  @Test
  void aHandlerWithoutAFrameStartsWithItsException() {
    assertThat(maxStackOf(code -> handler(code, false))).isEqualTo(3);
  }

  @Test
  void oneFrameDoesNotStandForTheMissingOnes() {
    Consumer<MethodVisitor> partlyFramed =
        code -> {
          Label next = new Label();
          code.visitJumpInsn(Opcodes.GOTO, next);
          code.visitLabel(next);
          code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
          handler(code, false);
        };

    assertThat(maxStackOf(partlyFramed)).isEqualTo(3);
  }

  @Test
  void unreachableCodeCountsInAClassWithFrames() {
    Consumer<MethodVisitor> unreachable =
        code -> {
          code.visitInsn(Opcodes.RETURN);
          rethrow(code, true);
        };

    assertThat(maxStackOf(unreachable)).isEqualTo(3);
  }

  @Test
  void framesInAJava5ClassAreDropped() {
    assertThat(maxStackOf(Opcodes.V1_5, code -> handler(code, true))).isEqualTo(3);
  }

  private static void handler(MethodVisitor code, boolean framed) {
    Label start = new Label();
    Label handler = new Label();
    code.visitTryCatchBlock(start, handler, handler, null);
    code.visitLabel(start);
    code.visitInsn(Opcodes.RETURN);
    code.visitLabel(handler);
    rethrow(code, framed);
  }

  private static void rethrow(MethodVisitor code, boolean framed) {
    if (framed) {
      code.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {"java/lang/Throwable"});
    }
    code.visitInsn(Opcodes.LCONST_0);
    code.visitInsn(Opcodes.POP2);
    code.visitInsn(Opcodes.ATHROW);
  }

  /**
   * Passes a method that declares too little stack through the writer, and returns its stack size.
   */
  private static int maxStackOf(Consumer<MethodVisitor> body) {
    return maxStackOf(Opcodes.V17, body);
  }

  private static int maxStackOf(int version, Consumer<MethodVisitor> body) {
    ClassWriter source = new ClassWriter(0);
    source.visit(Opcodes.V17, 0, "Subject", null, "java/lang/Object", null);
    MethodVisitor code = source.visitMethod(Opcodes.ACC_STATIC, "run", "()V", null, null);
    body.accept(code);
    code.visitMaxs(1, 0);
    ClassReader reader = new ClassReader(source.toByteArray());
    ClassNode before = new ClassNode();
    reader.accept(before, 0);
    before.version = version;

    WovenClassWriter writer = new WovenClassWriter(reader);
    before.accept(writer);

    ClassNode after = new ClassNode();
    new ClassReader(writer.toByteArray()).accept(after, 0);
    return after.methods.get(0).maxStack;
  }
}
