package dev.redflag.instrument.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Each word of a method is one instruction or label, and {@code [N]} is an expected clearing. */
class SpareLocalsTest {
  private static final int FIRST_SPARE = 2;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          before a call              | store2 load2 hook [2] call return
          after its last use         | store2 call load2 hook [2] call call return
          not before a return        | store2 call load2 hook return
          not if overwritten         | store2 hook store2 call load2 return
          not if a number is stored  | store3 hook long2 call return
          not the method's own       | store1 call return
          before a wait              | store2 [2] wait return
          on each path               | store2 if:a [2] call return a: [2] call return
          not while a loop reads it  | store2 a: load2 call if:a [2] call return
          before a backward jump     | store2 a: [2] if:a return
          in a handler               | store2 try: call load2 end: return catch: [2] call return
          not if a handler reads it  | store2 try: call end: [2] call return catch: load2 return
          beyond one mask            | store2 store99 [2] [99] call return
          """)
  void clears(String when, String text) {
    List<String> expected = List.of(text.split(" ", -1));
    MethodNode method = new MethodNode(Opcodes.ACC_STATIC, "sell", "()V", null, null);
    Map<String, Label> labels = new HashMap<>();
    Map<AbstractInsnNode, String> words = new HashMap<>();
    for (String word : expected.stream().filter(word -> !word.startsWith("[")).toList()) {
      emit(method, word, labels);
      words.put(method.instructions.getLast(), word);
    }
    if (labels.containsKey("try")) {
      method.visitTryCatchBlock(labels.get("try"), labels.get("end"), labels.get("catch"), null);
    }

    SpareLocals.clear(method, FIRST_SPARE);

    List<String> actual = new ArrayList<>();
    for (AbstractInsnNode insn : method.instructions) {
      if (words.containsKey(insn)) {
        actual.add(words.get(insn));
      } else if (insn instanceof VarInsnNode cleared) {
        actual.add("[" + cleared.var + "]");
      }
    }
    assertThat(actual).as(when).isEqualTo(expected);
  }

  private static void emit(MethodNode method, String word, Map<String, Label> labels) {
    String name = word.replaceAll("[0-9]|:.*", "");
    String operand = word.substring(name.length()).replace(":", "");
    switch (name) {
      case "store" -> method.visitVarInsn(Opcodes.ASTORE, Integer.parseInt(operand));
      case "long" -> method.visitVarInsn(Opcodes.LSTORE, Integer.parseInt(operand));
      case "load" -> method.visitVarInsn(Opcodes.ALOAD, Integer.parseInt(operand));
      case "call" -> method.visitMethodInsn(Opcodes.INVOKESTATIC, "Shop", name, "()V", false);
      case "hook", "wait" ->
          method.visitMethodInsn(Opcodes.INVOKESTATIC, Instructions.HOOK_CLASS, name, "()V", false);
      case "if" ->
          method.visitJumpInsn(Opcodes.IFEQ, labels.computeIfAbsent(operand, key -> new Label()));
      case "return" -> method.visitInsn(Opcodes.RETURN);
      default -> method.visitLabel(labels.computeIfAbsent(name, key -> new Label()));
    }
  }
}
