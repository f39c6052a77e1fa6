package dev.redflag.instrument.optimize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.happensbefore.HiddenState;
import dev.redflag.instrument.flow.MethodFacts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

class UnsharedWritesTest {
  @SuppressWarnings({"unused", "StaticAssignmentInConstructor"}) // The object escapes on purpose.
  static class Subject {
    static Object global;
    Object self;
    int first;
    long second;
    int late;

    Subject(int a) {
      first = a > 0 ? a : Math.abs(a);
      second += first;
      late = a;
    }

    Subject(long published) {
      first = 1;
      global = this;
      late = 2;
    }

    Subject(String passed) {
      first = 1;
      late = Objects.hashCode(this);
    }

    Subject(boolean chosen) {
      first = 1;
      global = chosen ? null : this;
      late = 2;
    }

    Subject(Subject other) {
      other.first = 1;
      other.self = this;
      late = 2;
    }

    Subject(char inItself) {
      self = this;
      global = self;
      late = 2;
    }

    Subject(short rounds) {
      first = 1;
      for (int i = 0; i < rounds; i++) {
        late = i;
        global = this;
      }
    }

    Subject(byte delegated) {
      this(1L);
      late = 2;
    }

    Subject(float copied) {
      Object copy = this;
      global = copy;
      late = 2;
    }

    Subject(double captured) {
      first = 1;
      global = (Runnable) () -> second++;
      late = 2;
    }
  }

  static final class Subclass extends Subject {
    Subclass() {
      super(1L);
      late = 2;
    }
  }

  @Test
  void findsTheWritesOfAConstructorThatKeepsItsObject() throws IOException {
    assertThat(unshared(Subject.class, "(I)V"))
        .containsExactlyInAnyOrder("first", "second", "late");
  }

  @Test
  void endsWhereOtherCodeCanHaveTheObject() throws IOException {
    for (String parameter : List.of("J", "Ljava/lang/String;", "Z", "S", "D")) {
      assertThat(unshared(Subject.class, "(" + parameter + ")V"))
          .as(parameter)
          .containsExactly("first");
    }
    for (String parameter : List.of(Subject.class.descriptorString(), "C", "B", "F")) {
      assertThat(unshared(Subject.class, "(" + parameter + ")V")).as(parameter).isEmpty();
    }
    assertThat(unshared(Subclass.class, "()V")).isEmpty();
  }

  private static List<String> unshared(Class<?> type, String descriptor) throws IOException {
    ClassNode node = new ClassNode();
    new ClassReader(type.getName()).accept(node, 0);
    MethodNode constructor =
        node.methods.stream()
            .filter(method -> method.name.equals("<init>") && method.desc.equals(descriptor))
            .findFirst()
            .orElseThrow();
    List<String> fields = new ArrayList<>();
    UnsharedWrites.of(new MethodFacts(node.name, constructor, false, HiddenState.NONE))
        .forEach(write -> fields.add(((FieldInsnNode) write).name));
    return fields;
  }
}
