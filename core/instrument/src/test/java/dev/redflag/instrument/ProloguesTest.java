package dev.redflag.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.happensbefore.RuleSet;
import dev.redflag.instrument.config.CallTables;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Pruning;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.jdk.JdkArrays;
import dev.redflag.instrument.jdk.JdkStates;
import dev.redflag.instrument.testing.Prologues;
import dev.redflag.instrument.testing.Recorder;
import dev.redflag.instrument.testing.WovenLoader;
import dev.redflag.runtime.config.ShadowLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Moves every method of the package {@code subject}, and so every construct that is instrumented,
 * before a {@code super()} call. The JVM must verify the result of each weaver.
 */
public class ProloguesTest {
  private static final RuleSet RULES = RuleSet.ofJdk();
  private static final CallTables TABLES =
      new CallTables(new JdkStates(RULES), new JdkArrays(RULES));

  public interface Weaver {
    byte[] weave(ClassLoader loader, String internalName, byte[] bytes);
  }

  @BeforeAll
  static void install() {
    Recorder.install();
  }

  @ParameterizedTest
  @EnumSource
  void generatedProloguesAreValid(Prologues.Shape shape) throws IOException {
    assertThat(verify(shape, (loader, name, bytes) -> bytes)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void allHooksVerify(Prologues.Shape shape) throws IOException {
    for (Pruning pruning : List.of(Pruning.ON, Pruning.OFF)) {
      Coverage coverage = new Coverage();
      Instrumenter instrumenter =
          new Instrumenter(Scope.standard(), ShadowLayout.WORDS, coverage, TABLES, pruning);
      Weaver weaver =
          (loader, name, bytes) -> instrumenter.instrument(loader, name, null, true, bytes);
      assertThat(verify(shape, weaver)).isEmpty();
      assertThat(coverage.untouched()).isEmpty();
    }
  }

  /** Returns the verifier's complaints. */
  public static List<String> verify(Prologues.Shape shape, Weaver weaver) throws IOException {
    Map<String, byte[]> classes = new TreeMap<>();
    try (Stream<Path> files =
        Files.list(Path.of("../../core/instrument/target/test-classes/subject"))) {
      for (Path file : files.toList()) {
        String name = "subject." + file.getFileName().toString().replace(".class", "");
        byte[] bytes = WovenLoader.original(name);
        classes.put(name, isInterface(name) ? bytes : Prologues.addTo(bytes, shape));
      }
    }
    assertThat(classes).containsKeys("subject.Monitors", "subject.PrologueParts");
    ClassLoader loader = new Loader(classes, weaver);
    List<String> complaints = new ArrayList<>();
    for (String name : classes.keySet()) {
      try {
        // HotSpot links, and so verifies, a class before it lists its fields.
        var unused = Class.forName(name, false, loader).getDeclaredFields();
      } catch (VerifyError | ClassFormatError | ClassNotFoundException e) {
        complaints.add(name + ": " + e);
      }
    }
    return complaints;
  }

  private static boolean isInterface(String name) {
    try {
      return Class.forName(name, false, ProloguesTest.class.getClassLoader()).isInterface();
    } catch (ClassNotFoundException e) {
      throw new AssertionError(e);
    }
  }

  private static final class Loader extends ClassLoader {
    private final Map<String, byte[]> classes;
    private final Weaver weaver;

    Loader(Map<String, byte[]> classes, Weaver weaver) {
      super(ProloguesTest.class.getClassLoader());
      this.classes = classes;
      this.weaver = weaver;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      byte[] bytes = classes.get(name);
      if (bytes == null) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      byte[] woven = weaver.weave(this, name.replace('.', '/'), bytes);
      byte[] defined = woven == null ? bytes : woven;
      return defineClass(name, defined, 0, defined.length);
    }
  }
}
