package dev.redflag.instrument.weave;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.config.Pruning;
import dev.redflag.instrument.testing.Recorder;
import dev.redflag.instrument.testing.WovenLoader;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;

class ConstantTablesTest {
  private static final String SUBJECT = "subject.ConstantTables";

  @Test
  void onlyTheCheckOfAStaticTableOfReferencesIsNotInlined() {
    Recorder.install();
    WovenLoader loader = new WovenLoader(Pruning.ON);
    loader.initialized(SUBJECT);
    ClassNode woven = new ClassNode();
    new ClassReader(loader.woven(SUBJECT)).accept(woven, 0);

    assertThat(elementHooks(woven, "fromTable")).containsExactly("readArrayInline", "readArray");
    assertThat(elementHooks(woven, "fromArgument"))
        .containsExactly("readArrayInline", "readArrayInline");
  }

  private static List<String> elementHooks(ClassNode type, String method) {
    return type.methods.stream()
        .filter(each -> each.name.equals(method))
        .flatMap(each -> Arrays.stream(each.instructions.toArray()))
        .map(insn -> insn instanceof MethodInsnNode call ? call.name : "")
        .filter(name -> name.startsWith("readArray"))
        .toList();
  }
}
