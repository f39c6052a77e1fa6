package dev.redflag.instrument.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;

class CallSearchTest {
  private static Set<String> callersOf(String wanted) throws IOException {
    try (InputStream in =
        CallSearchTest.class.getResourceAsStream("CallSearchTest$Subject.class")) {
      byte[] bytes = in.readAllBytes();
      CallSearch search =
          new CallSearch() {
            @Override
            boolean matches(String owner, String name) {
              return wanted.equals(owner + "." + name);
            }
          };
      return search.callers(new ClassReader(bytes), bytes);
    }
  }

  @Test
  void findsStaticCalls() throws IOException {
    assertThat(callersOf("java/lang/Math.abs")).containsExactly("absolute(J)J");
  }

  @Test
  void findsInterfaceCalls() throws IOException {
    assertThat(callersOf("java/lang/Runnable.run")).containsExactly("run()V");
  }

  @Test
  void findsNothingIfTheClassDoesNotNameTheMethod() throws IOException {
    assertThat(callersOf("java/lang/Math.max")).isEmpty();
  }

  record Subject(Runnable task) implements Runnable {
    static final long LIMIT = 1L << 40;

    @Override
    public void run() {
      task.run();
    }

    long absolute(long value) {
      return Math.abs(value) % LIMIT;
    }
  }
}
