package dev.redflag.instrument.optimize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.happensbefore.JdkFact;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

class LocalObjectsTest {
  private static final String SUBJECT = "subject/LocalObjects";

  @TestFactory
  List<DynamicTest> callsOnObjectsThatStayAreFoundAndNoOthers() throws IOException {
    return eachMethod(SUBJECT, 21, LocalObjectsTest::check);
  }

  private List<DynamicTest> eachMethod(String name, int count, Consumer<MethodNode> check)
      throws IOException {
    ClassNode subject = new ClassNode();
    try (InputStream in = getClass().getResourceAsStream("/" + name + ".class")) {
      new ClassReader(in).accept(subject, 0);
    }
    List<DynamicTest> tests = new ArrayList<>();
    for (MethodNode method : subject.methods) {
      if (!method.name.contains("$") && !method.name.equals("<init>")) {
        tests.add(DynamicTest.dynamicTest(method.name, () -> check.accept(method)));
      }
    }
    assertThat(tests).hasSize(count);
    return tests;
  }

  private static void check(MethodNode method) {
    List<String> stay = new ArrayList<>();
    List<String> leave = new ArrayList<>();
    Set<AbstractInsnNode> found = LocalObjects.accesses(method, SUBJECT);
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof MethodInsnNode call && isOfObject(call)) {
        (found.contains(insn) ? stay : leave).add(call.owner + "." + call.name);
      }
    }
    if (method.name.startsWith("stays")) {
      assertThat(leave).isEmpty();
      assertThat(stay).isNotEmpty();
    } else {
      assertThat(stay).isEmpty();
      assertThat(leave).isNotEmpty();
    }
  }

  /**
   * Whether it is a call on an object with a state: all of {@code java.util} in the subject are.
   */
  private static boolean isOfObject(MethodInsnNode call) {
    return (call.getOpcode() == Opcodes.INVOKEVIRTUAL
            || call.getOpcode() == Opcodes.INVOKEINTERFACE)
        && (call.owner.startsWith("java/util/") || call.owner.equals("java/lang/StringBuilder"))
        && !call.owner.startsWith("java/util/function/");
  }

  /** What such a method returns holds the object if it is followed, and else cannot be it. */
  @Test
  void methodsReturnNothingThatLeadsToTheObject() throws Exception {
    Set<String> odd = new HashSet<>();
    for (String name : JdkFact.FOLLOWED.subjects()) {
      for (Method method : Class.forName(name.replace('/', '.')).getMethods()) {
        Class<?> type = method.getReturnType();
        if (JdkFact.KEEPS_NO_RECEIVER.holdsFor(method.getName())
            && !type.isPrimitive()
            && type != Object.class
            && type != Object[].class
            && type != String.class
            && !type.isAssignableFrom(method.getDeclaringClass())
            && type != Iterator.class
            && !Collection.class.isAssignableFrom(type)) {
          odd.add(name + "." + method.getName() + " returns " + type.getName());
        }
      }
    }
    assertThat(odd).isEmpty();
  }
}
