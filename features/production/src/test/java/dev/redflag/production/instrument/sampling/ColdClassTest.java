package dev.redflag.production.instrument.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

class ColdClassTest {

  static class Subject {
    final List<String> names = new ArrayList<>();
    final int[] cells = new int[1];
    volatile boolean running;
    int count = 1;

    void once() {
      System.out.println(running);
      cells[0] = count;
      for (String name : names) {
        System.out.println(name + names);
      }
    }

    void forever() {
      while (running) {
        cells[0] = 1;
      }
    }
  }

  private static List<String> sites(byte[] classFile) {
    List<String> sites = new ArrayList<>();
    byte[] woven = ColdClass.weave(classFile);
    if (woven.length > 0) {
      ColdClass.link(
          "Subject",
          woven,
          (ordinal, access, endless) -> {
            sites.add(
                access.method()
                    + " "
                    + (access.isElement() ? "element" : access.field())
                    + (endless ? " lasts" : ""));
            return ordinal;
          });
    }
    return sites;
  }

  /** Returns a class whose one method reads a static field that nothing writes. */
  private static byte[] reading(int modifiers, int times) {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    writer.visit(Opcodes.V17, 0, "Subject", null, "java/lang/Object", null);
    writer.visitField(modifiers | Opcodes.ACC_STATIC, "f", "I", null, null);
    MethodVisitor method = writer.visitMethod(Opcodes.ACC_STATIC, "m", "()V", null, null);
    for (int i = 0; i < times; i++) {
      method.visitFieldInsn(Opcodes.GETSTATIC, "Subject", "f", "I");
      method.visitInsn(Opcodes.POP);
    }
    method.visitInsn(Opcodes.RETURN);
    method.visitMaxs(0, 0);
    return writer.toByteArray();
  }

  @Test
  void mutableFieldsCollectionsAndTheArraysOfEndlessLoopsGetHooks() throws IOException {
    try (InputStream in = Subject.class.getResourceAsStream("ColdClassTest$Subject.class")) {
      assertThat(sites(in.readAllBytes()))
          .map(site -> site.replace("append", "valueOf")) // Compilers concatenate in either way.
          .containsExactly(
              "once count", "once iterator", "once next", "once valueOf", "forever element lasts");
    }
  }

  @Test
  void aPrivateFieldThatNoMethodWritesGetsNoHook() {
    assertThat(sites(reading(0, 1))).containsExactly("m f");
    assertThat(sites(reading(Opcodes.ACC_PRIVATE, 1))).isEmpty();
  }

  @Test
  void hooksNeverMakeAMethodTooLargeToCompile() {
    assertThat(sites(reading(0, 100))).hasSize(100);
    assertThat(sites(reading(0, 1_000))).isEmpty();
  }
}
