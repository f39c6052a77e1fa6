package dev.redflag.production.instrument.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class EndlessLoopsTest {
  static class Loops {
    int count;
    boolean running;

    void forever() {
      while (true) {
        count++;
      }
    }

    void untilStopped() {
      while (running) {
        count++;
      }
    }

    void untilDeadline(long end) {
      while (System.nanoTime() < end) {
        count++;
      }
    }

    void counted(int times) {
      for (int i = 0; i < times; i++) {
        count++;
      }
    }

    int searching() {
      while (true) {
        if (++count > 9) {
          return count;
        }
      }
    }
  }

  @Test
  void onlyLoopsThatMayLastForeverAreFound() throws IOException {
    try (InputStream in = Loops.class.getResourceAsStream("EndlessLoopsTest$Loops.class")) {
      assertThat(
              new SiteWeaver(in.readAllBytes())
                  .methods().stream()
                      .filter(method -> !EndlessLoops.instructionsIn(method).isEmpty())
                      .map(method -> method.name))
          .containsExactlyInAnyOrder("forever", "untilStopped", "untilDeadline");
    }
  }
}
