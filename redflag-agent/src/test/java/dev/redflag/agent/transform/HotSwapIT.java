package dev.redflag.agent.transform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HotSwapIT {
  private static final String PROGRAM =
      """
      import java.lang.instrument.*;
      import java.nio.file.*;
      public class Swap {
        static Instrumentation jvm;
        public static void premain(String options, Instrumentation given) { jvm = given; }
        public static void main(String[] args) throws Exception {
          Counter counter = new Counter();
          Path file = Path.of(args[0]);
          byte[] code = Files.readAllBytes(file);
          Files.delete(file);
          jvm.redefineClasses(new ClassDefinition(Counter.class, code));
          System.out.print(counter.next());
        }
      }
      class Counter { int count; synchronized int next() { return ++count; } }
      """;

  @Test
  void aClassCanBeRedefinedWhileItsFileIsAbsent(@TempDir Path directory) throws IOException {
    Javac.compile(
        Jdk.running(),
        List.of(Files.writeString(directory.resolve("Swap.java"), PROGRAM)),
        directory);
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", "Swap");
    manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
    Path swapper = directory.resolve("swap.jar");
    new JarOutputStream(Files.newOutputStream(swapper), manifest).close();
    Outcome outcome =
        ForkedJvm.of(Jdk.running())
            .agent(ForkedJvm.agentJar())
            .option("-javaagent:" + swapper)
            .classPath(directory)
            .run("Swap", directory.resolve("Counter.class").toString());
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualTo("1");
  }
}
