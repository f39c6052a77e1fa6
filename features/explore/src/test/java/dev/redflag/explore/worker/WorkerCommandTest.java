package dev.redflag.explore.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.repeat.launch.JvmArguments;
import dev.redflag.text.Quotes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerCommandTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "-agentlib:jdwp=transport=dt_socket,address=5005",
        "-javaagent:/m2/org.jacoco.agent-0.8.14-runtime.jar=destfile=/p/target/jacoco.exec",
        "-javaagent:C:\\IDEA\\lib\\idea_rt.jar=51234:C:\\IDEA\\bin",
        "-Dcom.sun.management.jmxremote.port=9010",
        "-Dredflag.json=races.json",
        "-Xlog:gc:file=gc.log"
      })
  void whatOnlyOneJvmMayHaveIsDropped(String argument) {
    assertThat(JvmArguments.isShared(argument)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-Xmx2g",
        "-ea",
        "--add-opens=java.base/java.lang=ALL-UNNAMED",
        "-javaagent:/home/coverage/m2/mockito-core-5.14.2.jar",
        "-Dapp.name=redflag.demo"
      })
  void everythingElseIsPassedOn(String argument) {
    assertThat(JvmArguments.isShared(argument)).isTrue();
  }

  @Test
  void aWordSurvivesAnArgumentFile() {
    assertThat(Quotes.forArgumentFile("-Da=C:\\my \"x\"\n"))
        .isEqualTo("\"-Da=C:\\\\my \\\"x\\\"\\n\"");
  }
}
