package dev.redflag.analysis.suppress;

import static dev.redflag.analysis.Races.inJar;
import static dev.redflag.analysis.Races.onField;
import static dev.redflag.analysis.Races.onObject;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.analysis.Races;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BaselineTest {
  private static final String MAP = "java.util.HashMap";

  @TempDir Path directory;

  private Predicate<Finding> baselineOf(Finding... findings) throws Exception {
    Path file =
        Files.writeString(directory.resolve("baseline.txt"), Baseline.of(List.of(findings)));
    Suppressions read = Suppressions.read(new Suppressions.Sources(List.of(), file, false));
    return finding -> read.apply(finding).known();
  }

  @Test
  void coversAFieldWhicheverMethodsRace() throws Exception {
    assertThat(baselineOf(onField("a.B.f", "a.B.get", "a.B.put")))
        .accepts(onField("a.B.f", "a.B.put", "a.C.clear"))
        .rejects(onField("a.B.g", "a.B.get", "a.B.put"));
  }

  @Test
  void coversAHeldObjectButNotAnotherOneOfTheClass() throws Exception {
    assertThat(baselineOf(onObject(MAP, "a.B.names", "a.B.get", "a.B.put")))
        .accepts(
            onObject(MAP, "a.B.names", "a.C.size", "a.B.clear"),
            onObject(MAP, null, "a.B.fill", "a.B.fill"))
        .rejects(
            onObject(MAP, "a.B.aliases", "a.B.get", "a.B.put"),
            onObject(MAP, null, "a.C.fill", "a.C.fill"));
  }

  @Test
  void coversAnObjectWhoseFieldBecomesKnownLater() throws Exception {
    assertThat(baselineOf(onObject(MAP, null, "a.B.fill", "a.B.fill")))
        .accepts(onObject(MAP, "a.B.names", "a.B.get", "a.B.fill"))
        .rejects(
            onObject(MAP, "a.B.names", "a.B.get", "a.B.put"),
            onObject(MAP, null, "a.B.other", "a.B.other"));
  }

  @Test
  void coversADependencyAsAWholeButNotTheProjectsUseOfIt() throws Exception {
    assertThat(baselineOf(inJar("lib-1.0.jar", "lib.A.f")))
        .accepts(inJar("lib-1.0.jar", "lib.Z.g"))
        .rejects(inJar("lib-1.1.jar", "lib.A.f"), onField("lib.A.f", "a.B.get", "a.B.put"));
  }

  @Test
  void namesWithSpacesAndPunctuationStayReadable() throws Exception {
    Finding[] odd = {
      onField("a.B.größe #1, \"x\"", "a.B.m", "a.B.m"),
      onObject("int[]", null, "a.B.adds (twice)", "a.B.<init>")
    };
    assertThat(baselineOf(odd)).accepts(odd);
  }

  @Test
  void extendingKeepsTheOldLinesAndAddsEachNewOneOnce() {
    String old = "Race a.B.f a.B.get a.B.put\nField a.B.g";
    List<Finding> findings =
        List.of(onField("a.B.g", "a.B.m", "a.B.m"), onField("a.B.h", "a.B.m", "a.B.m"));
    assertThat(Baseline.extend(old, findings)).isEqualTo(old + "\nField a.B.h\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "windows-1252", "UTF-16", "x-UTF-16LE-BOM", "X-UTF-32LE-BOM"})
  void aFileIsExtendedInItsEncoding(String encoding, @TempDir Path directory) throws IOException {
    String existing = "# caf\u00e9\r\nField a.Old.x";
    Path file =
        Files.write(directory.resolve("known.txt"), existing.getBytes(Charset.forName(encoding)));
    Baseline.extend(file, List.of(Races.onField("a.B.f", "a.B.get", "a.B.put")));
    assertThat(file)
        .hasBinaryContent((existing + "\r\nField a.B.f\r\n").getBytes(Charset.forName(encoding)));
  }

  @Test
  void aFileOfUnknownEncodingIsLeftAlone() throws IOException {
    byte[] existing = "Field a.Old.x".getBytes(StandardCharsets.UTF_16LE);
    Path file = Files.write(directory.resolve("known.txt"), existing);
    assertThatThrownBy(
            () -> Baseline.extend(file, List.of(Races.onField("a.B.f", "a.B.get", "a.B.put"))))
        .hasMessageContaining("save the file as UTF-8");
    assertThat(file).hasBinaryContent(existing);
  }

  @Test
  void aFailureGetsOneLineThatNamesItsTestAndMessage() throws Exception {
    Path file = directory.resolve("baseline.txt");
    Failure first = failure("it throws \"one\nField a.B.*");
    Baseline.extend(file, List.of(first, failure("it throws two")));
    Baseline.extend(file, List.of(failure("it throws three")));
    assertThat(Files.readAllLines(file))
        .filteredOn(line -> !line.startsWith("#"))
        .containsExactly(
            "Finding 0123456789abcdef  # a.CartTest#adds: it throws \"one Field a.B.*");
    Suppressions read = Suppressions.read(new Suppressions.Sources(List.of(), file, false));
    assertThat(read.coveringId(first, first.test())).isNotNull();
  }

  @Test
  void theLineOfAFailureIsInUseOnlyIfTheRunHasThatFailure() throws Exception {
    Path file = directory.resolve("baseline.txt");
    List<Failure> failures = List.of(failure("it throws"));
    Baseline.extend(file, failures);
    Suppressions read = Suppressions.read(new Suppressions.Sources(List.of(), file, false));
    assertThat(read.uses(failures)).extracting(SuppressionUse::matched).containsExactly(1);
    assertThat(read.uses(List.of())).extracting(SuppressionUse::matched).containsExactly(0);
  }

  private static Failure failure(String message) {
    return new Failure(
        "0123456789abcdef",
        Failure.Kind.EXCEPTION,
        "a.CartTest#adds[2]",
        message,
        "",
        List.of(),
        null,
        false,
        List.of(),
        List.of(),
        null,
        List.of(),
        List.of(),
        false,
        Failure.Names.NONE,
        null,
        null);
  }
}
