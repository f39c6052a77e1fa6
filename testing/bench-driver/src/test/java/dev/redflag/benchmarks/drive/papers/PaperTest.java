package dev.redflag.benchmarks.drive.papers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.redflag.benchmarks.drive.BenchOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PaperTest {
  @ParameterizedTest
  @EnumSource(Paper.class)
  void programsOnTheCommandLineNarrowAnExperiment(Paper paper, @TempDir Path root)
      throws Exception {
    String agent = "--agent=" + Files.createFile(root.resolve("redflag.jar"));
    BenchOptions full = paper.experiment(List.of(agent), root).options;
    BenchOptions quick = paper.experiment(List.of(agent, "--quick"), root).options;

    assertThat(full.kernels()).hasSizeGreaterThan(2);
    assertThat(quick.detectors()).isEqualTo(full.detectors());
    assertThat(paper.experiment(List.of(agent, "philo"), root).options.kernels())
        .containsExactly("philo");
  }

  @ParameterizedTest
  @ValueSource(strings = {"fasttrack-slowdown", "fasttrack-warnings"})
  void fastTracksRowsAddUpToItsLastRow(String id) throws Exception {
    PaperFigures paper = PaperFigures.read(id);
    boolean isMean = paper.rows().contains("mean");
    assertThat(paper.columns()).hasSize(isMean ? 7 : 6);
    for (String detector : paper.columns().keySet()) {
      DoubleStream figures =
          paper.rows().stream()
              .limit(16)
              .filter(row -> !(isMean && FastTrackPaper.NOT_IN_MEAN.contains(row)))
              .map(row -> paper.cell(row, detector))
              .filter(cell -> !cell.equals("-"))
              .mapToDouble(Double::parseDouble);
      double last = Double.parseDouble(paper.cell(paper.rows().get(16), detector));
      assertThat(isMean ? figures.average().orElseThrow() : figures.sum())
          .isCloseTo(last, within(0.06));
    }
  }

  @Test
  void aTableShowsThePapersFiguresAndWhatWasNotMeasured() {
    PaperFigures paper =
        new PaperFigures(
            "Caption.", List.of("a", "*X*", "total"), Map.of("x", List.of("1", "2", "3")));
    Table table = new Table(paper, "program", List.of("a", "b"));
    table.column("x", "%.1f", row -> row.equals("a") ? 4 : 5);
    assertThat(table.isComplete()).isTrue();
    table.column("y", "%.0f", row -> row.equals("a") ? Double.POSITIVE_INFINITY : 6);
    table.column("z", "%.0f", row -> Double.NaN);
    table.total();

    assertThat(table.isComplete()).isFalse();
    assertThat(table.markdown().lines().skip(2))
        .containsExactly(
            "| program | x | y | z |",
            "| --- | ---: | ---: | ---: |",
            "| `a` | 4.0 (1) | timeout | failed |",
            "| `b` | 5.0 | 6 | failed |",
            "| **total** | 9.0 (3) | 6 of 1 | - |",
            "| *X* | 2 |  |  |");
  }

  @Test
  void aCurveSkipsMissingPointsAndItsAxisCoversTheOthers() {
    Plot plot = new Plot("threads", List.of("1", "2", "4"), "overhead");
    plot.add("sor", 0, -5);
    plot.add("sor", 1, Double.NaN);
    plot.add("sor", 2, 35);

    assertThat(plot.svg()).contains("<polyline points='50,270 490,30 '", ">-5<", ">35<", ">sor<");
  }
}
