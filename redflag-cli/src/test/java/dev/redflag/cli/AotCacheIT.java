package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The AOT caches of JDK 25. */
@Tag("full")
@Tag("gate")
class AotCacheIT {
  private static final String COMMAND =
      Path.of("target/redflag-cli.jar").toAbsolutePath().toString();

  @TempDir Path directory;

  private Jdk jdk = Jdk.running();

  @BeforeEach
  void build() {
    List<Jdk> jdks = Jdk.all().stream().filter(one -> one.feature() >= 25).toList();
    assumeThat(jdks).isNotEmpty();
    jdk = jdks.get(0);
    Path classes = directory.resolve("classes");
    Javac.compile(jdk, List.of(Path.of("src/test/resources/aot/Gates.java")), classes);
    ToolProvider.findFirst("jar")
        .orElseThrow()
        .run(
            System.out, System.err, "cf", "" + directory.resolve("a.jar"), "-C", "" + classes, ".");
  }

  private ForkedJvm jvm(String... flags) {
    return ForkedJvm.of(jdk).in(directory).classPath(directory.resolve("a.jar")).option(flags);
  }

  @Test
  void theCommandRefusesATrainingRun() {
    String flag = "-XX:AOTCacheOutput=a.aot";
    Outcome outcome =
        ForkedJvm.of(Jdk.running())
            .in(directory)
            .option("-jar")
            .run(COMMAND, "run", "--", jdk.java().toString(), flag, "-cp", "a.jar", "Gates");
    assertThat(outcome.status()).isEqualTo(64);
    assertThat(outcome.stderr()).contains("-XX:AOTCacheOutput makes this the training run");
  }

  @Test
  void theAgentStaysOffInATrainingRun() {
    Outcome outcome =
        jvm("-XX:AOTMode=record", "-XX:AOTConfiguration=a.conf")
            .agent(ForkedJvm.agentJar(), "detector=fasttrack")
            .run("Gates", "locked");
    assertThat(outcome.status()).isZero();
    assertThat(outcome.stderr()).contains("detection is off: -XX:AOTMode=record");
  }

  @Test
  void theSamplerWatchesTheClassesOfACache() {
    String modules = "--add-modules=java.instrument";
    assertThat(jvm(modules, "-XX:AOTCacheOutput=a.aot").run("Gates", "locked").status()).isZero();
    for (String kind : List.of("locked", "racy")) {
      Outcome outcome =
          jvm("-XX:AOTCache=a.aot", "-Xlog:class+load")
              .agent(ForkedJvm.agentJar(), "detector=datacollider", "halt-on-race")
              .run("Gates", kind);
      assertThat(outcome.stdout()).contains("Gates source: shared objects file");
      assertThat(outcome.stderr()).doesNotContain("nothing was checked");
      assertThat(outcome.stderr().contains("Variable: Gates.visits"))
          .as(outcome.stderr())
          .isEqualTo(kind.equals("racy"));
    }
  }
}
