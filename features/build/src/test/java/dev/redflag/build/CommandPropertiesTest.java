package dev.redflag.build;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.text.ShellWords;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandPropertiesTest {
  @Test
  void onlyAllowedValuesAreKept() {
    Map<String, String> properties =
        Map.of(
            "url",
            "jdbc:oracle:thin:scott/MADE-UP@db:1521/x",
            "hook",
            "https://hooks.example/MADE-UP",
            "redflag.pin",
            "MADE-UP",
            "redflag.twins",
            "true",
            "redflag.notRepeated",
            "PasswordTest",
            "test",
            "TokenTest",
            "auth.enabled",
            "false");

    assertThat(ShellWords.join(CommandProperties.of("-D", properties)))
        .doesNotContain("MADE-UP")
        .contains(
            "-Dauth.enabled=false ",
            "-Dredflag.notRepeated=PasswordTest ",
            "-Dredflag.twins ",
            "-Dtest=TokenTest ",
            "ARG_URL",
            "ARG_HOOK");
  }
}
