package dev.redflag.benchmarks.drive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecallBenchTest {
  @Test
  void theTableHasBothSharesAndNamesTheDifferences() {
    String table =
        RecallBench.table(
            List.of(
                new RecallBench.Variables(
                    "one", Set.of("a", "b"), Set.of("a", "c", "d"), Set.of("a", "b", "c")),
                new RecallBench.Variables("two", Set.of("a", "b"), Set.of("a", "b"), Set.of())));

    assertThat(table.lines().map(line -> line.replaceAll(" +", " ")).skip(1))
        .containsExactly(
            "one 2 1 (50%) 2 (100%)",
            "two 2 2 (100%) 0 (0%)",
            "total 4 3 (75%) 2 (50%)",
            "one: fast mode missed b",
            "one: only fast mode found d");
  }
}
