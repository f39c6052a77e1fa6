package dev.redflag.agent.transform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.invisible.BytecodeSpy;
import dev.redflag.invisible.HotMonitors;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicVerifier;

/**
 * Verifies the JDK classes that the agent installs, because the JVM does not.
 *
 * <p>HotSpot's own verifier checks types and frames, but is not enough: when it is on, the JVM
 * keeps the frames that it otherwise drops before a retransformation. So the bytes of an ordinary
 * run are also checked by a data-flow analysis, which does not depend on frames.
 */
class InstalledBytecodeIT {
  private static final String CONDITION =
      "java.util.concurrent.locks.AbstractQueuedSynchronizer$ConditionObject";
  private static final String PAIRS = "../redflag-cli/src/test/resources/compat/0.1.0/app.pairs";

  @TempDir Path directory;
  private Path spy;

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  @BeforeEach
  void writeSpyJar() throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", BytecodeSpy.class.getName());
    manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
    spy = directory.resolve("spy.jar");
    new JarOutputStream(Files.newOutputStream(spy), manifest).close();
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void classesThatAreLoadedBeforeTheAgentVerify(Jdk jdk) throws IOException {
    Path names = Files.write(directory.resolve("names"), List.of(CONDITION));

    assertThat(verify(ForkedJvm.of(jdk).agent(spy, names.toString()), "cache=off", names))
        .contains(CONDITION, "java.lang.Thread", "java.util.concurrent.ConcurrentHashMap");
  }

  @ParameterizedTest
  @MethodSource("jdks")
  @Tag("full")
  void everyClassVerifiesWhenLoadedAndWhenRetransformed(Jdk jdk) throws IOException {
    List<String> touched = verify(ForkedJvm.of(jdk), "cache=off", "all");
    assertThat(touched).hasSizeGreaterThan(1_000).contains(CONDITION, "java.awt.EventQueue");
    Path names = Files.write(directory.resolve("names"), touched);

    verify(
        ForkedJvm.of(jdk)
            .option("-XX:+UnlockDiagnosticVMOptions", "-XX:+BytecodeVerificationLocal"),
        "cache=off",
        names);
    Path pairs = Files.copy(Path.of(PAIRS), directory.resolve("program.pairs"));
    for (String mode :
        List.of(
            "cache=off",
            "cache=off,mode=fast",
            "detector=datacollider",
            "detector=racechaser,pair=a.B.c(B.java:1),a.B.c(B.java:2)",
            "detector=caper,pairs=" + pairs)) {
      verify(ForkedJvm.of(jdk).agent(spy, names.toString()), mode, names);
    }
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void hotSpotAcceptsTheMonitorsOfInstrumentedMethods(Jdk jdk) {
    Outcome outcome =
        ForkedJvm.of(jdk)
            .agent(ForkedJvm.agentJar(), "cache=off")
            .option(
                "-Xbatch",
                "-XX:TieredStopAtLevel=1",
                "-XX:+PrintCompilation",
                "-Xlog:monitormismatch=info")
            .classPath(Path.of("target/test-classes"))
            .run(HotMonitors.class.getName());
    assertThat(outcome.stdout())
        .contains("java.io.BufferedReader::read", "SynchronizedMap::get")
        .doesNotContain("Monitor mismatch");
  }

  /** Runs the spy behind the agent, verifies what it saved, and returns the class names. */
  private List<String> verify(ForkedJvm jvm, String options, Object toLoad) throws IOException {
    Path saved = Files.createTempDirectory(directory, "woven");
    Outcome outcome =
        jvm.agent(ForkedJvm.agentJar(), options)
            .agent(spy)
            .option("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
            .classPath(Path.of("target/test-classes"))
            .within(Duration.ofMinutes(10))
            .run(BytecodeSpy.class.getName(), saved.toString(), toLoad.toString());
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(outcome.stderr()).doesNotContain("detection is off", "internal error");
    List<String> names = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    try (Stream<Path> files = Files.list(saved)) {
      for (Path file : files.sorted().toList()) {
        names.add(file.getFileName().toString());
        errors.addAll(errorsIn(Files.readAllBytes(file)));
      }
    }
    assertThat(errors).as(options).isEmpty();
    return names;
  }

  private static List<String> errorsIn(byte[] bytes) {
    ClassNode code = new ClassNode();
    new ClassReader(bytes).accept(code, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    List<String> errors = new ArrayList<>();
    for (MethodNode method : code.methods) {
      try {
        new Analyzer<>(new BasicVerifier()).analyze(code.name, method);
      } catch (AnalyzerException e) {
        errors.add(code.name + "." + method.name + method.desc + ": " + e.getMessage());
      }
    }
    return errors;
  }
}
