package dev.redflag.detectors.multirace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.dsl.Script;
import dev.redflag.testkit.dsl.ScriptLocation;
import dev.redflag.testkit.dsl.ScriptThread;
import org.junit.jupiter.api.Test;

class ReusedIdTest {
  @Test
  void twoThreadsWithOneIdViolateTheLockingDiscipline() {
    Script script = new Script(new MultiRaceDetector());
    ScriptLocation x = script.location("x");
    ScriptThread first = script.thread();
    first.write(x);

    assertThat(script.successorOf(first).writeAt(x, script.site())).isTrue();
  }
}
