package dev.redflag.instrument.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.shadow.EntryFields;
import java.io.IOException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

class EntryFieldWeaverTest {
  @Test
  void aClassGetsTheFieldOnce() throws IOException {
    ClassNode once = weave(read(FutureTask.class));
    assertThat(entryFields(once)).isEqualTo(1);
    assertThat(entryFields(weave(once))).isEqualTo(1);
  }

  @Test
  void anInterfaceAndTheMapGetNone() throws IOException {
    assertThat(entryFields(weave(read(Future.class)))).isZero();
    assertThat(entryFields(weave(read(ConcurrentHashMap.class)))).isZero();
  }

  @Test
  void theNodeSubclassIsUsedOnlyIfItsConstructorsFit() throws ClassNotFoundException {
    String map = ConcurrentHashMap.class.getName();
    assertThat(EntryFieldWeaver.fitsMapNode(Class.forName(map + "$Node"))).isTrue();
    assertThat(EntryFieldWeaver.fitsMapNode(Class.forName(map + "$TreeNode"))).isFalse();
  }

  private static ClassNode read(Class<?> c) throws IOException {
    ClassNode node = new ClassNode();
    new ClassReader(c.getName()).accept(node, 0);
    return node;
  }

  private static ClassNode weave(ClassNode original) {
    ClassNode woven = new ClassNode();
    original.accept(new EntryFieldWeaver(woven, original.name));
    return woven;
  }

  private static long entryFields(ClassNode node) {
    return node.fields.stream().filter(field -> field.name.equals(EntryFields.NAME)).count();
  }
}
