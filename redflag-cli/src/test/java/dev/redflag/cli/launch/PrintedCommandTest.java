package dev.redflag.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrintedCommandTest {
  private static String print(String command) {
    return PrintedCommand.text(List.of(command.split(" ", -1)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mvn -o -B test -Ddb.password=MADE-UP-1",
        "mvn test -Durl=jdbc:oracle:thin:scott/MADE-UP@db:1521/x",
        "mvn test -Dhook=https://hooks.example/T1/MADE-UP",
        "mvn test -D db=MADE-UP --define other=MADE-UP",
        "mvn test -DargLine=-Dpin=MADE-UP -Dredflag.db=MADE-UP -Dapi.version=MADE-UP",
        "./gradlew test -Pdb=MADE-UP -P other=MADE-UP --licence MADE-UP --project-prop=a=MADE-UP",
        "java -Ddb=MADE-UP -agentlib:x=MADE-UP -cp out Main MADE-UP",
        "java -jar app.jar -p MADE-UP -pMADE-UP --pin=MADE-UP -DMADE-UP",
        "java Main MADE-UP== MADE-UP=",
        "env DB=MADE-UP mvn test",
        "sh -c MADE-UP",
      })
  void aValueThatCouldBeASecretIsLeftOut(String command) {
    assertThat(print(command)).doesNotContain("MADE").contains("ARG_");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mvn -o -B -pl core -Pci,fast verify -Ddetector.version=0.12.0-SNAPSHOT -Dredflag.skip -Dtest=KeyTest -DskipITs=true",
        "mvn --batch-mode clean surefire:test@unit -Dredflag.notRepeated=MailTest -Dgroups=fast",
        "./gradlew --offline :app:test --tests com.acme.KeyTest -x lint",
        "java -ea -Xmx1g -XX:+UseSerialGC --add-opens java.base/java.lang=ALL-UNNAMED -cp a.jar:out Main 12",
        "java -jar junit.jar execute -c com.acme.Login --select-package=com.acme --details none",
        "timeout 60 java -cp out org.junit.runner.JUnitCore KeyTest",
      })
  void optionsAndTheSelectionOfTestsStay(String command) {
    assertThat(print(command)).isEqualTo(command);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aShellAsksForTheValueAndThenPassesIt() throws Exception {
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", print("echo -Ddb.password=MADE-UP"))
            .redirectErrorStream(true);
    Process without = shell.start();
    assertThat(without.inputReader().readLine()).contains("ARG_DB_PASSWORD: supply this value");
    assertThat(without.waitFor()).isNotZero();

    shell.environment().put("ARG_DB_PASSWORD", "a b");
    assertThat(shell.start().inputReader().readLine()).isEqualTo("-Ddb.password=a b");
  }
}
