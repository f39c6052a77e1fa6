package dev.redflag.instrument.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.happensbefore.HiddenState;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.happensbefore.UnmodelledMethods;
import dev.redflag.instrument.Instrumenter;
import dev.redflag.instrument.config.CallTables;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Pruning;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.jdk.JdkArrays;
import dev.redflag.instrument.jdk.JdkStates;
import dev.redflag.instrument.link.Placeholders;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.Sites;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;

class ClassCacheTest {
  private static final RuleSet RULES = RuleSet.ofJdk();
  private static final CallTables TABLES =
      new CallTables(new JdkStates(RULES), new JdkArrays(RULES));

  @TempDir Path directory;
  private ClassCache cache;

  @BeforeEach
  void openCache() {
    cache = new ClassCache(new EntryFiles(directory.toFile(), EntryFiles.DEFAULT_LIMIT), "build");
  }

  private static Instrumenter instrumenter(Pruning pruning) {
    Scope scope = Scope.standard().knowing(HiddenState.ofTools(), UnmodelledMethods.of(RULES));
    return new Instrumenter(scope, ShadowLayout.WORDS, new Coverage(), TABLES, pruning);
  }

  private static byte[] weave(Instrumenter instrumenter, ClassLoader loader, byte[] original) {
    String name = new ClassReader(original).getClassName();
    return instrumenter.instrument(loader, name, null, true, original);
  }

  private byte[] weaveCached(ClassLoader loader, byte[] original) {
    return weave(instrumenter(Pruning.ON).caching(cache), loader, original);
  }

  private static ClassLoader newLoader() {
    return new ClassLoader(null) {};
  }

  /**
   * A class that is woven again in the same loader gets the same ids, so the bytes can be equal.
   */
  @Test
  void aCachedClassEqualsAFreshlyWovenOneInAnotherLoader() throws IOException {
    List<byte[]> classes = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("target/test-classes/subject"))) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        classes.add(Files.readAllBytes(file));
      }
    }
    Instrumenter fresh = instrumenter(Pruning.ON);
    Instrumenter cached = fresh.caching(cache);
    ClassLoader first = newLoader();
    classes.forEach(original -> weave(cached, first, original));
    long stored = cache.misses();

    ClassLoader second = newLoader();
    for (byte[] original : classes) {
      weave(fresh, second, original);
      assertThat(weave(cached, second, original)).isEqualTo(weave(fresh, second, original));
    }

    assertThat(stored).isGreaterThan(40);
    assertThat(cache.hits()).isEqualTo(stored);
  }

  @Test
  void aClassIsWovenAgainIfAClassThatItUsesHasChangedOrIsNotLoaded() {
    byte[] user = user();
    for (int round = 0; round < 2; round++) {
      ClassLoader plain = newLoader();
      weave(instrumenter(Pruning.ON), plain, holder(0));
      ClassLoader withVolatile = newLoader();
      weave(instrumenter(Pruning.ON), withVolatile, holder(Opcodes.ACC_VOLATILE));

      assertThat(weaveCached(plain, user)).asString().contains("$redflag$w0");
      assertThat(weaveCached(withVolatile, user)).asString().contains("afterReadField");
      assertThat(weaveCached(newLoader(), user)).asString().contains("afterReadField");
      assertThat(cache.misses()).isEqualTo(3);
      assertThat(cache.hits()).isEqualTo(3L * round);
    }
  }

  @Test
  void otherOptimizationsOrOtherBytesAreAnotherEntry() {
    weaveCached(newLoader(), holder(0));
    weaveCached(newLoader(), holder(Opcodes.ACC_VOLATILE));
    weave(instrumenter(Pruning.OFF).caching(cache), newLoader(), holder(0));
    assertThat(cache.hits()).isZero();
  }

  /** Its constants have the bit patterns of the first placeholders. */
  static final class Lookalike {
    int field;

    long sum() {
      return (field ^ 0x40_0001) + (field ^ 0x4040_0002) + (field ^ 0x40_0003_0000_0000L);
    }
  }

  @Test
  void constantsOfTheProgramAreNeverRelocated() throws IOException {
    String name = Lookalike.class.getName();
    ClassLoader loader = newLoader();
    ClassNode woven = new ClassNode();
    try (InputStream in =
        ClassLoader.getSystemResourceAsStream(name.replace('.', '/') + ".class")) {
      ClassNode renamed = new ClassNode();
      new ClassReader(in).accept(renamed, 0);
      renamed.name = "app/Lookalike"; // Redflag's own packages are not instrumented.
      ClassWriter writer = new ClassWriter(0);
      renamed.accept(writer);
      new ClassReader(weave(instrumenter(Pruning.OFF), loader, writer.toByteArray()))
          .accept(woven, 0);
    }
    List<Object> constants = new ArrayList<>();
    for (AbstractInsnNode insn : woven.methods.get(1).instructions) {
      if (insn instanceof LdcInsnNode ldc) {
        constants.add(ldc.cst);
      }
    }

    int[] sites = Sites.sitesOf(ClassRecords.classRecord("app.Lookalike", loader));
    assertThat(constants)
        .containsExactly(
            sites[0], Placeholders.MARK | 1, sites[1], 0x4040_0002, sites[2], 0x40_0003L << 32);
  }

  private static byte[] holder(int fieldAccess) {
    ClassWriter writer = new ClassWriter(0);
    writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "app/Holder", null, "java/lang/Object", null);
    writer.visitField(Opcodes.ACC_PUBLIC | fieldAccess, "value", "I", null, null);
    return writer.toByteArray();
  }

  private static byte[] user() {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "app/User", null, "java/lang/Object", null);
    MethodVisitor read =
        writer.visitMethod(Opcodes.ACC_STATIC, "read", "(Lapp/Holder;)I", null, null);
    read.visitVarInsn(Opcodes.ALOAD, 0);
    read.visitFieldInsn(Opcodes.GETFIELD, "app/Holder", "value", "I");
    read.visitInsn(Opcodes.IRETURN);
    read.visitMaxs(0, 0);
    return writer.toByteArray();
  }
}
