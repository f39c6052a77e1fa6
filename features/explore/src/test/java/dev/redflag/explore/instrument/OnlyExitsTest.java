package dev.redflag.explore.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

class OnlyExitsTest {
  static class Loops {
    boolean stop;
    long sum;

    boolean isStopped() {
      return stop;
    }

    boolean isDone() {
      return stop || sum > 9;
    }

    void work() {
      sum = 31 * sum + 1;
    }

    void finish() {
      stop = ++sum > 9;
    }

    void field() {
      while (!stop) {
        work();
      }
    }

    void getter() {
      do {
        work();
      } while (!isStopped());
    }

    void bounded() {
      for (int i = 0; i < 9 && !stop; i++) {
        work();
      }
    }

    void stopsItself() {
      while (!stop) {
        finish();
      }
    }

    void returns() {
      while (!stop) {
        if (++sum > 9) {
          return;
        }
      }
    }
  }

  @Test
  void onlyALoopWithoutAnotherWayOutCounts() throws IOException {
    ClassNode owner = new ClassNode();
    new ClassReader(Loops.class.getName()).accept(owner, 0);

    assertThat(owner.methods)
        .filteredOn(method -> !OnlyExits.in(owner, method.instructions.toArray()).isEmpty())
        .extracting(method -> method.name)
        .containsExactly("field", "getter");
    assertThat(owner.methods)
        .filteredOn(method -> OnlyExits.isGetter(method.instructions.toArray()))
        .extracting(method -> method.name)
        .containsExactly("isStopped");
  }
}
