package dev.redflag.agent.transform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state of the class cache never changes a result. */
class ClassCacheIT {
  @TempDir Path directory;

  private Outcome run(String option) {
    return ForkedJvm.of(Jdk.running())
        .agent(ForkedJvm.agentJar(), "cacheDir=" + directory, option)
        .classPath(Path.of("target/test-classes"))
        .run("programs.YoungPublication", "Plain", "before");
  }

  private static List<String> result(Outcome outcome) {
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualToIgnoringNewLines("2");
    return outcome
        .stderr()
        .lines()
        .filter(line -> line.matches("(Variable:|Pair:|Finding |Redflag: \\d).*"))
        .toList();
  }

  private static int hits(Outcome outcome) {
    Matcher count = Pattern.compile("class cache: (\\d+) found").matcher(outcome.stderr());
    assertThat(count.find()).as(outcome.stderr()).isTrue();
    return Integer.parseInt(count.group(1));
  }

  private List<Path> entries() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(".woven")).toList();
    }
  }

  @Test
  void coldWarmAndDamagedCachesGiveTheResultOfNoCache() throws IOException {
    List<String> expected = result(run("cache=off"));
    assertThat(expected).hasSizeGreaterThan(6);
    assertThat(entries()).isEmpty();

    Outcome cold = run("verbose");
    assertThat(result(cold)).isEqualTo(expected);
    Outcome warm = run("verbose");
    assertThat(result(warm)).isEqualTo(expected);
    assertThat(warm.stderr()).containsPattern("class cache: \\d{2,} found, \\d not found");

    for (Path entry : entries()) {
      byte[] bytes = Files.readAllBytes(entry);
      bytes[bytes.length / 2] ^= 1;
      Files.write(entry, bytes);
    }
    Outcome damaged = run("verbose");
    assertThat(result(damaged)).isEqualTo(expected);
    // A class that is instrumented twice in one run finds the entry that this run has written.
    assertThat(hits(damaged)).isEqualTo(hits(cold)).isLessThan(hits(warm) / 2);
  }

  @Test
  @Tag("full")
  void eightJvmsCanFillOneCacheAtOnce() throws Exception {
    List<String> expected = result(run("cache=off"));
    Callable<Outcome> jvm = () -> run("cache=on");
    ExecutorService pool = Executors.newFixedThreadPool(8);
    try {
      for (Future<Outcome> outcome : pool.invokeAll(Collections.nCopies(8, jvm))) {
        assertThat(result(outcome.get())).isEqualTo(expected);
      }
    } finally {
      pool.shutdown();
    }
    assertThat(result(run("cache=on"))).isEqualTo(expected);
  }

  @Test
  void aDirectoryThatOthersCanWriteIsNotUsed() throws IOException {
    assumeTrue(directory.getFileSystem().supportedFileAttributeViews().contains("posix"));
    Path classes = Files.createDirectory(directory.resolve("classes"));
    Files.setPosixFilePermissions(classes, PosixFilePermissions.fromString("rwxrwxrwx"));

    Outcome outcome = run("cache=on");

    assertThat(result(outcome)).hasSizeGreaterThan(6);
    assertThat(outcome.stderr())
        .contains("the class cache is off: " + classes + " must belong to this user");
    assertThat(entries()).isEmpty();
  }
}
