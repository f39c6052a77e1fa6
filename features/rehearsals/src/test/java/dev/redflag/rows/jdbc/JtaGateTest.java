package dev.redflag.rows.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.rows.jdbc.renamed.TransactionImple;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JtaGateTest {
  private static class Known {
    @SuppressWarnings("UnusedVariable") // The gate reads it by its name.
    final Object _resources;

    Known(Object resources) {
      _resources = resources;
    }
  }

  @Test
  void aTransactionMayHaveOnlyTheConnectionOfTheTest() {
    assertThat(JtaGate.obstacleIn(new Known(null), false)).isNull();
    assertThat(JtaGate.obstacleIn(new Known(Map.of(1, 1)), true)).isNull();
    assertThat(JtaGate.obstacleIn(new Known(Map.of(1, 1)), false))
        .isEqualTo(JtaGate.SECOND_RESOURCE);
  }

  @Test
  void resourcesThatCannotBeReadAllowNoRehearsal() {
    assertThat(JtaGate.obstacleIn(new TransactionImple(), true)).contains("Narayana");
    assertThat(JtaGate.obstacleIn(new Known(List.of()), true)).contains("Narayana");
  }
}
