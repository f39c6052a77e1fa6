package dev.redflag.instrument.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

class StackFlowTest {
  /** Follows values through variables, so that the stacks also show how locals are merged. */
  private static final class Sources extends SourceInterpreter {
    Sources() {
      super(Opcodes.ASM9);
    }

    @Override
    public SourceValue copyOperation(AbstractInsnNode insn, SourceValue value) {
      return value;
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "java.util.concurrent.ConcurrentHashMap",
        "java.util.concurrent.ThreadPoolExecutor",
        "java.io.ObjectInputStream",
        "java.util.regex.Pattern"
      })
  void agreesWithTheAnalyzerOfAsm(String className) throws IOException, AnalyzerException {
    ClassNode node = new ClassNode();
    new ClassReader(className).accept(node, 0);
    for (MethodNode method : node.methods) {
      if (method.instructions.size() == 0) {
        continue;
      }
      Frame<SourceValue>[] expected = new Analyzer<>(new Sources()).analyze(node.name, method);
      OperandStack<SourceValue>[] actual =
          StackFlow.analyze(
              node.name, method, new Sources(), new Frame<>(method.maxLocals, method.maxStack));
      for (int i = 0; i < expected.length; i++) {
        if (method.instructions.get(i).getOpcode() > Opcodes.ALOAD) {
          assertSameStack(method.name + " at " + i, expected[i], actual[i]);
        }
      }
    }
  }

  private static void assertSameStack(
      String where, Frame<SourceValue> expected, OperandStack<SourceValue> actual) {
    int size = expected.getStackSize();
    assertThat(actual.size()).as(where).isEqualTo(size);
    for (int depth = 1; depth <= size; depth++) {
      assertThat(actual.peek(depth)).as(where).isEqualTo(expected.getStack(size - depth));
    }
  }
}
