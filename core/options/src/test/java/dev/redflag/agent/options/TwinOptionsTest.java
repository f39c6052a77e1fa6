package dev.redflag.agent.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        "twins,detector=datacollider | sees all events",
        "threadSafe=com/acme/Signer | takes class names"
      })
  void anErrorNamesItsCause(String argument, String cause) {
    assertThatThrownBy(() -> parse(argument))
        .isInstanceOf(OptionException.class)
        .hasMessageContaining(cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"twins", "rows", "explore"})
  void onlyARepetitionRunsAStep(String step) throws OptionException {
    Options alone = Options.of(OptionReader.read(step, name -> null, name -> null));
    assertThatThrownBy(alone::requireRepetitionForSteps)
        .hasMessageContainingAll(step, "give it to redflag run");
    Options.of(OptionReader.read(step + ",repetition", name -> null, name -> null))
        .requireRepetitionForSteps();
  }
}
