package dev.redflag.instrument.weave;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.config.Pruning;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.testing.Recorder;
import dev.redflag.instrument.testing.WovenLoader;
import dev.redflag.instrument.weave.emit.Hooks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

class QuietMethodsTest {
  private static final String SUBJECT = "subject.QuietMethods";
  private static final ClassNode WOVEN = new ClassNode();

  @BeforeAll
  static void weave() {
    Recorder.install();
    WovenLoader loader = new WovenLoader(Pruning.ON);
    loader.initialized(SUBJECT);
    new ClassReader(loader.woven(SUBJECT)).accept(WOVEN, 0);
  }

  private static List<MethodInsnNode> calls(MethodNode method, String hook) {
    List<MethodInsnNode> calls = new ArrayList<>();
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof MethodInsnNode call
          && call.owner.equals(Hooks.OWNER)
          && call.name.equals(hook)) {
        calls.add(call);
      }
    }
    return calls;
  }

  @Test
  void theirTurnsAreCounted() {
    Map<String, Integer> turns = new TreeMap<>();
    for (MethodNode method : WOVEN.methods) {
      if (!calls(method, "quietBegins").isEmpty()) {
        turns.put(method.name, calls(method, "quietTurn").size());
      }
    }
    assertThat(turns).isEqualTo(Map.of("yesOnce", 1, "yesTwice", 2, "yesByFinally", 1));
  }

  /** Where the call at the end overflows the stack, the end is a store. */
  @Test
  void theyEndWithoutACallToo() {
    for (MethodNode method : WOVEN.methods) {
      for (MethodInsnNode end : calls(method, "quietEnds")) {
        AbstractInsnNode insn = handlerOf(method, end);
        List<Integer> opcodes = new ArrayList<>();
        for (; opcodes.size() < 5; insn = Instructions.nextReal(insn)) {
          opcodes.add(insn.getOpcode());
        }
        assertThat(opcodes)
            .as(method.name)
            .containsExactly(
                Opcodes.ALOAD, Opcodes.ICONST_0, Opcodes.ICONST_0, Opcodes.IASTORE, Opcodes.ATHROW);
      }
    }
  }

  private static AbstractInsnNode handlerOf(MethodNode method, AbstractInsnNode insn) {
    int at = method.instructions.indexOf(insn);
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      if (method.instructions.indexOf(block.start) < at
          && at < method.instructions.indexOf(block.end)) {
        return Instructions.nextReal(block.handler);
      }
    }
    throw new AssertionError("no handler in " + method.name);
  }
}
