package dev.redflag.analysis.suppress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.Samples;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Findings;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShippedSuppressionsTest {
  @Test
  void theIntendedRaceInKotlinsSelectIsSuppressed() throws Exception {
    String variable = "kotlinx.coroutines.selects.SelectImplementation.clauses";
    Finding race = Findings.of(Samples.race(variable, 1, 2), 1);
    Suppressions shipped = Suppressions.read(new Suppressions.Sources(List.of(), null, true));

    assertThat(shipped.apply(race).suppression()).isEqualTo("shipped-kotlin-select");
  }
}
