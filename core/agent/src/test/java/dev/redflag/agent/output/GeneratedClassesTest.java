package dev.redflag.agent.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeneratedClassesTest {
  @ParameterizedTest
  @CsvSource({
    "com.acme.Shape$$TypeSwitch/0x00007f0c, true",
    "com.acme.Cart$$Lambda$14/0x00007f0c, true",
    "com.acme.Cart$$InjectedInvoker/0x00007f0c, true",
    "com.acme.Script$Body/0x00007f0c, false"
  })
  void onlyTheProgramsOwnHiddenClassesAreBlindSpots(String name, boolean generated) {
    assertThat(CoverageReport.isGeneratedByJdk(name)).isEqualTo(generated);
  }
}
