package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/** Options and rules that have no effect are reported, and a run that checked nothing fails. */
@Tag("full")
class IneffectiveInputIT {
  private static final String JAVA = Jdk.running().java().toString();
  private static final Path PROGRAMS = Path.of("target/test-classes").toAbsolutePath();
  private static final String LINE = "programs.Counters.hit(Counters.java:12)";

  @TempDir Path directory;

  private Outcome java(List<String> arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(JAVA, "-XX:TieredStopAtLevel=1"));
    command.addAll(arguments);
    Path out = directory.resolve("stdout");
    Path err = directory.resolve("stderr");
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    builder.environment().put("REDFLAG_AGENT", ForkedJvm.agentJar().toString());
    builder.environment().put("REDFLAG_STORE_PASSWORD", "secret");
    builder.environment().put("REDFLAG_SPOOL", directory.resolve("spool").toString());
    Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return new Outcome(process.exitValue(), Files.readString(out), Files.readString(err));
  }

  private Outcome redflag(String... arguments) throws Exception {
    List<String> all = new ArrayList<>(List.of("-Xmx32m", "-jar", "target/redflag-cli.jar"));
    all.addAll(List.of(arguments));
    return java(all);
  }

  private Outcome run(String... options) throws Exception {
    List<String> all = new ArrayList<>(List.of("run"));
    all.addAll(List.of(options));
    all.addAll(List.of("--", JAVA, "-cp", PROGRAMS.toString(), "programs.Counters"));
    return redflag(all.toArray(new String[0]));
  }

  private String file(String name, String text) throws Exception {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  @Test
  void aPackageIsIncludedAndUnmatchedPatternsAreReported() throws Exception {
    Outcome outcome =
        run(
            "--config",
            file("options", "includes=programs\nincludes=program\nexcludes=org.acme.*"));
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(outcome.stderr())
        .contains("the pattern 'program' of option 'includes' matched no class")
        .contains("the pattern 'org.acme.*' of option 'excludes' matched no class")
        .doesNotContain("'programs'", "built-in rule");
  }

  @Test
  void rulesThatNameNothingAreReported() throws Exception {
    String rules =
        file(
            "own.rules",
            """
            class programs.Countres
              hit() : release this
            class programs.Counters
              hti() : release global.x
            class java.util.zip.CRC32
              rest() : release this
            class programs.Till
              * : monitors
            class programs.Counters
              main(*) : release arg2
            """);
    assertThat(run("--rules", rules).stderr())
        .contains(rules + ":2: the rule had no effect, because the class programs.Countres")
        .contains(rules + ":2: did you mean 'programs.Counters'?")
        .contains(rules + ":4: programs.Counters has no method hti() (did you mean 'hit()'?)")
        .contains(rules + ":6: java.util.zip.CRC32 has no method rest() (did you mean 'reset()'?)")
        .contains(rules + ":10: no overload of programs.Counters.main has an arg2")
        .doesNotContain(rules + ":8");
  }

  @Test
  void aJdkThatLacksWhatABuiltInRuleNeedsIsReported() throws Exception {
    ClassNode latch = new ClassNode();
    new ClassReader("java.util.concurrent.CountDownLatch").accept(latch, 0);
    latch.methods.removeIf(method -> method.name.equals("await"));
    ClassWriter writer = new ClassWriter(0);
    latch.accept(writer);
    Path patch = Files.createDirectories(directory.resolve("patch/java/util/concurrent"));
    Files.write(patch.resolve("CountDownLatch.class"), writer.toByteArray());
    Outcome outcome =
        java(
            List.of(
                "--patch-module=java.base=" + directory.resolve("patch"),
                "-javaagent:" + ForkedJvm.agentJar(),
                "-cp",
                PROGRAMS.toString(),
                "programs.Counters"));
    assertThat(outcome.stderr())
        .contains("a built-in rule does not fit JDK", "CountDownLatch has no method await(");
  }

  @ParameterizedTest
  @ValueSource(strings = {"racechaser", "litehb"})
  void aPairThatMatchesNoAccessChecksNothing(String detector) throws Exception {
    Outcome outcome = run("--detector", detector, "--pair", LINE + "," + LINE.replace("12", "99"));
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(69);
    assertThat(outcome.stderr()).containsOnlyOnce("the pair cannot be checked");
  }

  @Test
  void aLineStandsForItsConflictingAccesses() throws Exception {
    String pair = "--pair=" + LINE + "," + LINE;
    String trace = directory.resolve("run.trace").toString();
    run("--record", trace);
    for (Outcome outcome :
        List.of(
            redflag("replay", "--detector=fullhb", pair, trace),
            run("--detector=fullhb", pair),
            run("--detector=racechaser", pair, "--budget=100%", "--delay=1000", "--seed=1"))) {
      assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
      assertThat(outcome.stderr()).contains("Variable: programs.Counters.hits");
    }
  }

  @Test
  void dataColliderThatSampledNothingFailsUnlessThatWasRequested() throws Exception {
    Outcome outcome = run("--detector=datacollider", "--includes=org.acme");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(69);
    assertThat(outcome.stderr()).contains("datacollider sampled no access");
    assertThat(run("--detector=datacollider", "--rate=0").status()).isZero();
  }

  @Test
  void caperSaysThatItDoesNotLookForRaces() throws Exception {
    String pairs = directory.resolve("app.pairs").toString();
    assertThat(
            redflag(
                    "pairs",
                    "--class-path",
                    PROGRAMS.toString(),
                    "--output",
                    pairs,
                    "programs.Counters")
                .status())
        .isZero();
    Outcome outcome = run("--detector=caper", "--pairs", pairs);
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(outcome.stderr()).contains("caper does not look for races");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aBlockedReportDoesNotKeepTheJvmAlive() throws Exception {
    Path pipe = directory.resolve("nobody-reads-this");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Outcome outcome =
        java(
            List.of(
                "-Dredflag.shutdownTimeout=1",
                "-javaagent:" + ForkedJvm.agentJar() + "=json=" + pipe,
                "-cp",
                PROGRAMS.toString(),
                "programs.Counters"));
    assertThat(outcome.status()).isZero();
    assertThat(outcome.stderr()).contains("the final report did not finish within 1 second ");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void theProgramDoesNotInheritTheStorePassword() throws Exception {
    String store = "--store=" + directory.resolve("fleet.db");
    for (Outcome outcome :
        List.of(redflag("run", "--", "env"), redflag("run", store, "--program=p", "--", "env"))) {
      assertThat(outcome.stdout().contains("REDFLAG_SPOOL=")).isTrue();
      assertThat(outcome.stdout().contains("REDFLAG_STORE_PASSWORD")).isFalse();
    }
  }

  @Test
  void runningOutOfMemoryGivesOneSentence() throws Exception {
    StringBuilder trace = new StringBuilder();
    for (int i = 0; i < 500; i++) {
      trace.append("T0|w(").append("v".repeat(100_000)).append(i).append(")|1\n");
    }
    Outcome outcome = redflag("replay", file("large.std", trace.toString()));
    assertThat(outcome.status()).isEqualTo(70);
    assertThat(outcome.stderr()).hasLineCount(1).contains("ran out of memory", "-Xmx");
  }

  @Test
  void eachOptionOfAFeatureThatDidNotRunIsReported() throws Exception {
    List<String> idle =
        List.of(
            "--schedules=5",
            "--seed=1",
            "--max-stall=1s",
            "--early-timeouts=true",
            "--total=1m",
            "--not-explored=A",
            "--not-twinned=A",
            "--fail-tests=on",
            "--disabled-tests=A",
            "--check-build-tool=true",
            "--source-root=.");
    List<String> options = new ArrayList<>(idle);
    options.add("--weak-memory=false");
    Outcome outcome = run(options.toArray(new String[0]));

    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    for (String option : idle) {
      assertThat(outcome.stderr())
          .contains(option.replaceAll("--(.*)=.*", "option '$1' had no effect"));
    }
    assertThat(outcome.stderr()).doesNotContain("weak-memory");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --cache=off             | --cache-dir=DIR
          --detector=datacollider | --background-reports=on
          --detector=datacollider --choice=uniform | --cache=on --cache-dir=DIR
          --deadlocks             | --thread-safe=programs --background-reports=on
          """)
  void anOptionThatAnotherOneMakesIdleIsReported(String cause, String idle) throws Exception {
    List<String> options = new ArrayList<>();
    for (String option : idle.split(" ", -1)) {
      options.add(option.replace("DIR", directory.resolve("cache").toString()));
    }
    assertThat(run(options.toArray(new String[0])).stderr()).doesNotContain("had no effect");

    List<String> expected =
        options.stream().map(o -> o.replaceAll("--(.*?)=.*", "option '$1' had no effect")).toList();
    options.addAll(List.of(cause.split(" ", -1)));
    assertThat(run(options.toArray(new String[0])).stderr()).contains(expected);
  }

  @Test
  void aValueThatAnOptionCannotTakeIsAUsageError() throws Exception {
    assertThat(List.of(run("--twins", "true"), run("--twins=maybe"), run("--escape", "maybe")))
        .allMatch(outcome -> outcome.status() == 64)
        .extracting(Outcome::stderr)
        .satisfiesExactly(
            text -> assertThat(text).contains("write --twins=true"),
            text -> assertThat(text).contains("true or false"),
            text -> assertThat(text).contains("on or off"));
  }
}
