package dev.redflag.agent.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

class ThreadSafetyTest {
  @interface NotThreadSafe {}

  static final class Printer {
    int print(AtomicInteger value) {
      return value.get();
    }
  }

  static final class Cache {
    final Map<String, String> entries = new ConcurrentHashMap<>();
  }

  static final class Counter {
    final AtomicInteger count = new AtomicInteger();
  }

  static final class Guarded {
    synchronized void run() {}
  }

  static final class Numbered {
    static final AtomicInteger CREATED = new AtomicInteger();
    final int number = CREATED.incrementAndGet();

    static synchronized void register() {}
  }

  @NotThreadSafe
  static final class Declared {
    volatile boolean closed;
  }

  private static ThreadSafety of(Class<?> c) throws IOException {
    ClassNode node = new ClassNode();
    new ClassReader(c.getName()).accept(node, 0);
    return ThreadSafety.of(node);
  }

  @Test
  void aClassThatSynchronizesIsMeantToBeShared() throws IOException {
    assertThat(of(Cache.class)).isEqualTo(ThreadSafety.INTENDED);
    assertThat(of(Counter.class)).isEqualTo(ThreadSafety.INTENDED);
    assertThat(of(Guarded.class)).isEqualTo(ThreadSafety.INTENDED);
  }

  @Test
  void staticMembersAndConstructorsSayNothingAboutAnInstance() throws IOException {
    assertThat(of(Numbered.class)).isEqualTo(ThreadSafety.NO_SIGN);
  }

  @Test
  void readingACallersAtomicValueIsNoSign() throws IOException {
    assertThat(of(Printer.class)).isEqualTo(ThreadSafety.NO_SIGN);
  }

  @Test
  void anAnnotationOutweighsTheCode() throws IOException {
    assertThat(of(Declared.class)).isEqualTo(ThreadSafety.DECLARED_UNSAFE);
  }
}
