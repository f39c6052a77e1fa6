package dev.redflag.instrument.optimize;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;

class ArrayShadowsTest {
  private final List<AbstractInsnNode> code = new ArrayList<>();
  private final List<Integer> candidates = new ArrayList<>();

  private List<AbstractInsnNode> addLoop(int accesses) {
    LabelNode head = new LabelNode();
    code.add(head);
    List<AbstractInsnNode> added = addAccesses(accesses);
    code.add(new JumpInsnNode(Opcodes.GOTO, head));
    return added;
  }

  private List<AbstractInsnNode> addAccesses(int count) {
    List<AbstractInsnNode> added = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      candidates.add(code.size());
      added.add(new InsnNode(Opcodes.IALOAD));
      code.add(added.get(i));
    }
    return added;
  }

  private List<AbstractInsnNode> choose() {
    return ArrayShadows.choose(code.toArray(new AbstractInsnNode[0]), candidates);
  }

  @Test
  void onlyTheSmallLoopOfAMethodIsInlined() {
    addLoop(13);
    List<AbstractInsnNode> small = addLoop(12);
    assertThat(choose()).isEqualTo(small);
  }

  @Test
  void aSmallLoopInsideALargeOneIsInlined() {
    LabelNode head = new LabelNode();
    code.add(head);
    addAccesses(7);
    List<AbstractInsnNode> inner = addLoop(2);
    addAccesses(7);
    code.add(new JumpInsnNode(Opcodes.GOTO, head));
    assertThat(choose()).isEqualTo(inner);
  }

  @Test
  void manySmallLoopsShareOneLimit() {
    for (int i = 0; i < 20; i++) {
      addLoop(2);
    }
    assertThat(choose()).hasSize(24);
  }
}
