package dev.redflag.report.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Finding.Confidence;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JVM that never writes its final report stands for one that was killed. */
class AppendedFindingsTest {
  @TempDir Path directory;
  private final List<Finding> found = new ArrayList<>();
  private SessionFile file;
  private long rewrittenFindings;

  @BeforeEach
  void enter() throws IOException {
    file = SessionFile.enter(directory);
  }

  private static Finding finding(int number, Confidence confidence) {
    return new Finding(
        String.format("%016x", number),
        "com.acme.Account.field" + number,
        Finding.Kind.FIELD,
        -1,
        confidence,
        0,
        null,
        RaceClass.UNORDERED,
        null,
        0,
        1,
        null,
        false,
        Samples.field().current(),
        Samples.field().earlier(),
        FindingContext.UNKNOWN);
  }

  private void add(Finding finding) throws IOException {
    found.add(finding);
    file.add(finding, this::report);
  }

  private void addMany(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      add(finding(i, Confidence.PROVED));
    }
  }

  private Run report() {
    rewrittenFindings += found.size();
    return Samples.run().withFindings(found);
  }

  private List<Finding> read() throws IOException {
    SessionFolder.Outcome outcome = SessionFolder.at(directory).outcome();
    assertThat(outcome.unwritten()).isZero();
    return outcome.runs().get(0).findings();
  }

  private List<Path> appended() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(path -> path.toString().endsWith(SessionFile.APPENDED)).toList();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 8, 300, 3_000})
  void theWorkIsLinearAndNoFindingIsLost(int count) throws IOException {
    addMany(count);

    assertThat(rewrittenFindings).isLessThan(2L * count);
    assertThat(Files.size(appended().get(0))).isLessThan(1_000L + 200L * count);
    assertThat(read()).isEqualTo(report().findings());
  }

  @Test
  void aLaterProofReplacesASuspicion() throws IOException {
    add(finding(0, Confidence.SUSPECTED));
    add(finding(0, Confidence.PROVED));

    assertThat(read()).extracting(Finding::confidence).containsExactly(Confidence.PROVED);
  }

  @Test
  void aKillDuringAnAppendKeepsTheEarlierFindings() throws IOException {
    addMany(5);
    Path path = appended().get(0);
    byte[] bytes = Files.readAllBytes(path);
    Files.write(path, Arrays.copyOf(bytes, bytes.length - 3));

    assertThat(read()).hasSize(4);
  }

  @Test
  void aFindingThatCannotBeAppendedIsWrittenWithTheWholeReport() throws IOException {
    addMany(2);
    Path path = appended().get(0);
    Files.delete(path);
    Files.createDirectory(path);
    add(finding(2, Confidence.PROVED));
    Files.delete(path);

    assertThat(read()).hasSize(3);
  }

  @Test
  void theFinalReportReplacesTheAppendedFindings() throws IOException {
    addMany(5);
    file.beginWriting();
    file.write(report());

    assertThat(appended()).isEmpty();
    assertThat(read()).isEqualTo(report().findings());
  }
}
