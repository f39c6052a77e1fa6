package dev.redflag.analysis.suppress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.RaceClass;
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
    FindingAccess access =
        new FindingAccess(
            true, "t", List.of(), true, List.of(), true, List.of(), null, null, null, null, null);
    Finding race =
        new Finding(
            "0",
            "a.B.f",
            Finding.Kind.FIELD,
            -1,
            Finding.Confidence.PROVED,
            RaceClass.values()[0],
            1,
            1,
            false,
            access,
            access);

    Finding stored = Suppressions.read(sources, LocalDate.of(2030, 1, 1)).apply(race);
    assertThat(stored.suppressed()).isTrue();
    assertThat(Suppressions.read(sources, LocalDate.of(2030, 1, 2)).apply(stored).suppressed())
        .isFalse();
  }
}
