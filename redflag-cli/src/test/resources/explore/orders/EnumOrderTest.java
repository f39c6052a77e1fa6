import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.redflag.junit.Explore;
import java.util.*;
import org.junit.jupiter.api.Test;

class EnumOrderTest {
  enum Step {
    OPEN,
    CLOSE
  }

  enum Color {
    RED,
    GREEN,
    BLUE
  }

  static Map<Color, String> names;

  static Step firstStep() throws Exception {
    Set<Step> steps = new HashSet<>(List.of(Step.values()));
    List<Step> done = new ArrayList<>();
    Thread worker = new Thread(() -> done.addAll(steps));
    worker.start();
    worker.join();
    return done.get(0);
  }

  @Test
  @Explore(schedules = 30)
  void opensFirst() throws Exception {
    assertEquals(Step.OPEN, firstStep());
  }

  @Test
  @Explore(schedules = 30)
  void closesFirst() throws Exception {
    assertEquals(Step.CLOSE, firstStep());
  }

  /** This test is correct, although its table outlives the schedule that fills it. */
  @Test
  @Explore(schedules = 30)
  void keepsATable() throws Exception {
    if (names == null) {
      names = new HashMap<>(Map.of(Color.RED, "red", Color.GREEN, "green"));
    }
    firstStep();
    assertEquals("red", names.get(Color.RED));
  }
}
