package dev.redflag.agent.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CaperOptionsTest {
  private static CaperOptions read(String detector, Map<Option, String> others)
      throws OptionException {
    Map<Option, String> texts = new EnumMap<>(others);
    texts.put(Option.DETECTOR, detector);
    return Options.of(texts).caper();
  }

  @Test
  void escapeIsOnOrOffAndNeedsCaper(@TempDir Path directory) throws Exception {
    String pairs = Files.createFile(directory.resolve("program.pairs")).toString();
    assertThat(read("caper", Map.of(Option.PAIRS, pairs)).escape()).isTrue();
    Map<Option, String> off = Map.of(Option.PAIRS, pairs, Option.ESCAPE, "off");
    assertThat(read("caper", off).escape()).isFalse();
    assertThatThrownBy(() -> read("fasttrack", off)).hasMessageContaining("'caper'");
    assertThatThrownBy(() -> read("caper", Map.of(Option.PAIRS, pairs, Option.ESCAPE, "half")))
        .hasMessageContaining("'escape'");
  }

  @Test
  void aRunThatObservesIgnoresTheBudgetOfItsFleet(@TempDir Path directory) throws Exception {
    Path pairs = Files.createFile(directory.resolve("program.pairs"));
    Map<String, String> environment =
        Map.of("REDFLAG_BUDGET", "3%", "REDFLAG_DELAY", "2", "REDFLAG_SEED", "1");
    Map<Option, String> given = Map.of(Option.DETECTOR, "caper", Option.PAIRS, pairs.toString());

    Options options = Options.of(OptionReader.read(given, environment::get));

    assertThat(options.caper().pairs()).isEqualTo(pairs);
  }
}
