package dev.redflag.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestPatternTest {
  private static boolean excludes(String text) {
    List<String> patterns = Quotes.split(text, ":,;");
    return TestPattern.anyMatches(patterns, "com.acme.MailTest")
        || TestPattern.anyMatches(patterns, "com.acme.MailTest#sends");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MailTest",
        "MailTest#sends",
        "MailTest#sends()",
        "MailTest#sends(String, int)",
        "MailTest#sends[*]",
        "MailTest#reads+sends",
        "#sends",
        "MailTest.sends",
        "*.MailTest.s*",
        "com.acme",
        "**/MailTest.java",
        "com/acme/**/*Test.class",
        "com\\acme\\MailTest.java",
        "MailTest.java#sends",
        "core/src/test/java/com/acme/MailTest.java",
        "%regex[.*Mail.*#s.*]",
        "Other#reads(, MailTest"
      })
  void acceptsTheSpellingsOfBuildTools(String text) {
    assertThat(excludes(text)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Mail",
        "sends",
        "MailTest#send",
        "MailTest.reads",
        "com.ac",
        "**/Test.java",
        "Other#reads(int, MailTest)",
        "%regex[(]"
      })
  void matchesNoOtherTest(String text) {
    assertThat(excludes(text)).isFalse();
  }
}
