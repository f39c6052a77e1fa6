package dev.redflag.agent.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FastOptionsTest {
  private static FastOptions parse(String argument) throws OptionException {
    return Options.of(OptionReader.read(argument, name -> null, name -> null)).fast();
  }

  @Test
  void preciseModeIsTheDefault() throws OptionException {
    assertThat(parse("")).isNull();
    assertThat(parse("mode=precise")).isNull();
  }

  @Test
  void fastModeTakesAThresholdAndABudget() throws OptionException {
    assertThat(parse("mode=Fast")).isEqualTo(new FastOptions(1_000, 0.05));
    assertThat(parse("mode=fast,detector=racetrack,retireAfter=7,budget=20%"))
        .isEqualTo(new FastOptions(7, 0.2));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "mode=fats | must be precise or fast",
        "retireAfter=5 | option 'retire-after' requires mode 'fast'",
        "mode=fast,retireAfter=0 | must be a number from 1 to 60000",
        "mode=fast,retireAfter=99999999999 | must be a number from 1 to 60000",
        "mode=fast,detector=eraser | requires detector 'fasttrack' or 'racetrack'",
        "mode=fast,record=run.trace | option 'record' requires a detector that checks all accesses in precise mode",
      })
  void aWrongOptionIsNamed(String argument, String message) {
    assertThatThrownBy(() -> parse(argument)).hasMessageContaining(message);
  }
}
