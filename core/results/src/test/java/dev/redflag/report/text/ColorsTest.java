package dev.redflag.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.report.Samples;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ColorsTest {
  @Test
  void onlyATerminalWithoutNoColorGetsColors() {
    assertThat(Colors.areWanted(true, Map.of("TERM", "xterm")::get)).isTrue();
    assertThat(Colors.areWanted(true, Map.of("TERM", "xterm", "NO_COLOR", "")::get)).isTrue();
    assertThat(Colors.areWanted(true, Map.of("TERM", "xterm", "NO_COLOR", "1")::get)).isFalse();
    assertThat(Colors.areWanted(true, Map.of("TERM", "dumb")::get)).isFalse();
    assertThat(Colors.areWanted(false, Map.of("TERM", "xterm")::get)).isFalse();
  }

  @Test
  void colorsDoNotChangeTheText() {
    String plain = FindingText.of(Samples.field());
    String colored = Colors.highlight(plain);
    assertThat(colored).contains("\u001b[1;31mWARNING: DATA RACE\u001b[0m\n");
    assertThat(colored.replaceAll("\u001b\\[[0-9;]*m", "")).isEqualTo(plain);
  }
}
