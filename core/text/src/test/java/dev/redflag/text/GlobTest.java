package dev.redflag.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class GlobTest {
  private static String random(Random random, String alphabet, int length) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < length; i++) {
      text.append(alphabet.charAt(random.nextInt(alphabet.length())));
    }
    return text.toString();
  }

  private static void assertAgreesWithRegex(String pattern, String name) {
    assertThat(Glob.matches(pattern, name))
        .as("%s on %s", pattern, name)
        .isEqualTo(name.matches(pattern.replace("?", ".").replace("*", ".*")));
  }

  @Test
  void agreesWithRegularExpressions() {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      assertAgreesWithRegex(
          random(random, "ab*?", random.nextInt(7)), random(random, "ab", random.nextInt(8)));
    }
  }

  @Test
  void agreesWithRegularExpressionsOnLongSegments() {
    Random random = new Random(2);
    for (int i = 0; i < 1_000; i++) {
      String name = random(random, "aaaab", 250);
      int from = random.nextInt(100);
      char[] segment = name.substring(from, from + 60 + random.nextInt(90)).toCharArray();
      segment[random.nextInt(segment.length)] = "ab?".charAt(random.nextInt(3));
      assertAgreesWithRegex("*" + new String(segment) + "*b*", name);
    }
  }

  /** A matcher that backtracks would not finish these. */
  @Test
  void manyAsterisksDoNotMultiplyTheWork() {
    String name = "a".repeat(60_000);
    assertThat(Glob.matches("*".repeat(100_000) + "x", name)).isFalse();
    assertThat(Glob.matches("*a".repeat(10_000) + "*x*", name)).isFalse();
    assertThat(Glob.matches("*a".repeat(10_000) + "*", name)).isTrue();
  }
}
