package dev.redflag.agent.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TwinOptionsTest {
  private static TwinOptions parse(String argument) throws OptionException {
    return Options.of(OptionReader.read(argument, name -> null, name -> null)).twins();
  }

  @Test
  void twinsAreOffByDefaultAndInAWorker() throws OptionException {
    assertThat(parse("").all()).isFalse();
    assertThat(parse("twins,worker,explore").all()).isFalse();
    assertThat(parse("twins").all()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "twins,explore | separate runs",
        "twins,detector=datacollider | sees all events",
        "threadSafe=com/acme/Signer | takes class names"
      })
  void anErrorNamesItsCause(String argument, String cause) {
    assertThatThrownBy(() -> parse(argument))
        .isInstanceOf(OptionException.class)
        .hasMessageContaining(cause);
  }
}
