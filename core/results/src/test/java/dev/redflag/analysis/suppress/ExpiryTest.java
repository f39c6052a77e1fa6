package dev.redflag.analysis.suppress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.Races;
import dev.redflag.analysis.finding.Finding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExpiryTest {
  @Test
  void aStoredFindingIsOpenAgainAfterTheExpiryDate(@TempDir Path directory) throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("races.txt"),
            "[for-now]\nreason = later\nexpires = 2030-01-01\nField a.B.f\n");
    Suppressions.Sources sources = new Suppressions.Sources(List.of(file), null, false);
    Finding race = Races.onField("a.B.f", "a.B.get", "a.B.put");

    Finding stored = Suppressions.read(sources, LocalDate.of(2030, 1, 1)).apply(race);
    assertThat(stored.suppressed()).isTrue();
    assertThat(Suppressions.read(sources, LocalDate.of(2030, 1, 2)).apply(stored).suppressed())
        .isFalse();
  }
}
