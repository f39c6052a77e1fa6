package dev.redflag.benchmarks.drive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.benchmarks.load.Window;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BudgetTableTest {
  private static BudgetTable.Sample sample(double first) {
    return new BudgetTable.Sample(
        List.of(new Window(first, 1, 1), new Window(1.02, 1, 1)), Map.of());
  }

  @Test
  void eachPairOfJvmsIsOneObservationOfEachWindow() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BudgetTable table = new BudgetTable(new PrintStream(out, true, StandardCharsets.UTF_8));
    table.printProgram("h2", List.of(sample(1.01)));
    table.printProgram("xalan", List.of(sample(1 / 1.01), sample(1)));
    table.printTotal();
    assertThat(out.toString(StandardCharsets.UTF_8).replaceAll(" +", " "))
        .contains("h2 1 1 1.0 0.0 0.0", "(-2.4 to 2.5)", "all 2 3 2.0 (2.0 to 2.0)");
  }
}
