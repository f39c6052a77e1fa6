package dev.redflag.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/** The runtime turns the hooks off only in the form that {@code enterRuntime} documents. */
class EnterRuntimeTest {
  @Test
  void everyEntryIsUndoneByAFinallyBlockThatCallsNothing() {
    List<String> violations = new ArrayList<>();
    int entries = 0;
    for (ClassNode c : classes()) {
      for (MethodNode m : c.methods) {
        for (AbstractInsnNode i : m.instructions) {
          if (i instanceof MethodInsnNode call && call.name.equals("enterRuntime")) {
            entries++;
            if (m.tryCatchBlocks.stream().noneMatch(EnterRuntimeTest::restoresTheFlag)) {
              violations.add(c.name + "." + m.name + " does not restore the flag");
            }
          } else if (storesTheFlag(i)
              && i.getPrevious().getOpcode() == Opcodes.ICONST_1
              && !m.name.equals("enterRuntime")) {
            violations.add(c.name + "." + m.name + " sets the flag by hand");
          }
        }
      }
    }
    assertThat(entries).isPositive();
    assertThat(violations).isEmpty();
  }

  private static boolean restoresTheFlag(TryCatchBlockNode block) {
    AbstractInsnNode i = block.handler;
    while (i != null && !(i instanceof MethodInsnNode) && i.getOpcode() != Opcodes.ATHROW) {
      if (storesTheFlag(i)) {
        return block.type == null;
      }
      i = i.getNext();
    }
    return false;
  }

  private static boolean storesTheFlag(AbstractInsnNode i) {
    return i.getOpcode() == Opcodes.PUTFIELD && ((FieldInsnNode) i).name.equals("inRuntime");
  }

  private static List<ClassNode> classes() {
    return BootClasses.read().stream()
        .filter(c -> c.name.startsWith("dev/redflag/") && c.name.contains("/runtime/"))
        .toList();
  }
}
