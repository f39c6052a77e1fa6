package dev.redflag.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildCommandTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mvn -o -s own.xml clean deploy -Dtest=*   | a.BTest | mvn -o -s own.xml -Dtest=* test
          ./mvnw -pl core install jib:build         | a.BIT   | ./mvnw -pl core verify
          gradle --offline :a:test publish -x lint  | a.BTest | gradle --offline :a:test -x lint
          ./gradlew build publish                   | a.BTest | ./gradlew check
          java -jar junit.jar execute               | a.BTest | java -jar junit.jar execute
          """)
  void aRepeatKeepsTheOptionsAndPublishesNothing(String command, String test, String expected) {
    assertThat(
            String.join(
                " ", BuildCommand.onlyTesting(List.of(command.split(" ", -1)), List.of(test))))
        .isEqualTo(expected);
  }
}
