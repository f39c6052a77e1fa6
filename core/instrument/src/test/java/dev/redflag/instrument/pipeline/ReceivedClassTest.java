package dev.redflag.instrument.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.Instrumenter;
import dev.redflag.instrument.cache.ClassCache;
import dev.redflag.instrument.cache.EntryFiles;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.config.CallTables;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Pruning;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.link.Placeholders;
import dev.redflag.instrument.pipeline.MethodHooks.Layer;
import dev.redflag.instrument.testing.WovenLoader;
import dev.redflag.runtime.config.ShadowLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

class ReceivedClassTest {
  private static final String METHOD = "ownStatics";

  private ClassCache cache;

  @BeforeEach
  void openCache(@TempDir Path directory) {
    cache = new ClassCache(new EntryFiles(directory.toFile(), EntryFiles.DEFAULT_LIMIT), "build");
  }

  private static MethodCode view(ReceivedClass received, Layer layer) {
    return received.methods(layer).stream()
        .filter(code -> code.method.name.equals(METHOD))
        .findFirst()
        .orElseThrow();
  }

  private static void beforeRead(MethodCode code, AbstractInsnNode push) {
    AbstractInsnNode read =
        Stream.of(code.original)
            .filter(insn -> insn.getOpcode() == Opcodes.GETSTATIC)
            .findFirst()
            .orElseThrow();
    code.before(read, push, new InsnNode(Opcodes.POP));
  }

  /** Returns the constants and the names of the calls in the instrumented method. */
  private List<Object> weave(Consumer<ReceivedClass> requests) {
    Instrumenter.Features features =
        new Instrumenter.Features() {
          @Override
          public ReceivedClass requestHooks(RecordedMethod.Reader reader) {
            ReceivedClass received = new ReceivedClass(reader);
            requests.accept(received);
            return received;
          }

          @Override
          public void reportFailure(Throwable error) {
            throw new AssertionError(error);
          }
        };
    byte[] woven =
        new Instrumenter(
                Scope.standard(), ShadowLayout.WORDS, new Coverage(), CallTables.NONE, Pruning.OFF)
            .caching(cache)
            .instrument(
                new ClassLoader(null) {},
                "subject/Golden",
                null,
                true,
                false,
                null,
                WovenLoader.original("subject.Golden"),
                features);
    List<Object> found = new ArrayList<>();
    for (AbstractInsnNode insn :
        view(new ReceivedClass(new RecordedMethod.Reader(woven)), Layer.OUTER).original) {
      if (insn instanceof LdcInsnNode constant) {
        found.add(constant.cst);
      } else if (insn instanceof MethodInsnNode call) {
        found.add(call.name);
      }
    }
    return found;
  }

  @Test
  void noFeatureSeesTheHooksOfAnotherAndTheLayersNest() {
    List<Object> code =
        weave(
            received -> {
              MethodCode first = view(received, Layer.INNER);
              beforeRead(first, new LdcInsnNode("inner"));
              beforeRead(view(received, Layer.OUTER), new LdcInsnNode("outermost"));
              beforeRead(view(received, Layer.OUTER), new LdcInsnNode("outer"));
              beforeRead(view(received, Layer.UNCHECKED), new LdcInsnNode("unchecked"));
              assertThat(view(received, Layer.OUTER).original).isEqualTo(first.original);
            });

    assertThat(code)
        .containsSubsequence("outermost", "outer", "readStatic", "inner")
        .doesNotContain("unchecked");
  }

  @Test
  void theCacheDistinguishesHooksButNotTheIdsOfAJvm() {
    for (int id : List.of(70_001, 70_002)) {
      assertThat(
              weave(
                  received -> {
                    MethodCode code = view(received, Layer.OUTER);
                    beforeRead(code, code.number(id));
                  }))
          .contains(id);
      assertThat(weave(received -> beforeRead(view(received, Layer.OUTER), new LdcInsnNode(id))))
          .contains(id);
    }
    assertThat(cache.hits()).isEqualTo(1);
  }

  @Test
  void aConstantThatLooksLikeAPlaceholderIsNotLinked() {
    assertThat(
            weave(
                received ->
                    beforeRead(
                        view(received, Layer.OUTER), new LdcInsnNode(Placeholders.MARK | 2))))
        .containsSequence(2, Placeholders.MARK);
  }

  @Test
  void onlyTheHooksThatDoNotFitAreWithdrawn() {
    List<Object> code =
        weave(
            received -> {
              MethodCode method = view(received, Layer.OUTER);
              beforeRead(method, new LdcInsnNode("small"));
              assertThat(received.tryCommit()).isTrue();
              for (int i = 0; i < 25_000; i++) {
                beforeRead(method, new LdcInsnNode("large"));
              }
              assertThat(received.tryCommit()).isFalse();
            });

    assertThat(code).contains("small", "readStatic").doesNotContain("large");
  }
}
