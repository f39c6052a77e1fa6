package dev.redflag.instrument.classfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;

class LateFinalsTest {
  static class Contained {
    final String name = getClass().getName();
    final List<String> names = new ArrayList<>(List.of(name));
    final Runnable task = () -> {};
    final long created = System.nanoTime();
    final int size;
    int count;

    Contained(boolean large) {
      count++;
      size = large ? 1000 : names.size();
    }
  }

  static class OfContained extends Contained {
    final Object lock = new Object();

    OfContained() {
      super(new ArrayList<>().isEmpty());
    }
  }

  static class Registers {
    final Object before = new Object();
    final Object after;

    Registers(List<Object> listeners) {
      listeners.addAll(List.of(this, "and"));
      after = new Object();
    }
  }

  class OfRegisters extends Registers {
    final Object outer = LateFinalsTest.this;

    OfRegisters() {
      super(new ArrayList<>());
    }
  }

  static class Linked {
    volatile Linked next;
    final int value;

    Linked(Linked previous) {
      previous.next = this;
      value = 1;
    }
  }

  @Test
  void ordinaryFinalFieldsStayUnchecked() {
    assertThat(lateFinalsOf(Contained.class)).isEmpty();
    assertThat(lateFinalsOf(OfContained.class)).isEmpty();
  }

  @Test
  void onlyTheFieldsAfterAnEscapeAreChecked() {
    assertThat(lateFinalsOf(Registers.class)).containsExactly("after");
    assertThat(lateFinalsOf(OfRegisters.class)).containsExactly("outer");
    assertThat(lateFinalsOf(Linked.class)).containsExactly("value");
  }

  private static Set<String> lateFinalsOf(Class<?> type) {
    ClassReader reader = new ClassReader(read(type.getName().replace('.', '/') + ".class"));
    ClassShape shape = ClassShape.read(reader);
    return LateFinals.of(reader, shape, null, LateFinalsTest::read).fields();
  }

  private static byte[] read(String path) {
    try (InputStream in = LateFinalsTest.class.getResourceAsStream("/" + path)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
