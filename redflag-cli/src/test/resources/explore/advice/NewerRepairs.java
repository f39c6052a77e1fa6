import static org.junit.jupiter.api.Assertions.*;

import java.lang.foreign.*;
import org.junit.jupiter.api.Test;

/** The programs of {@link Repairs} that need JDK 22 or later. */
public class NewerRepairs {
  // Fix: its own range of the segment
  public static class OfSegment {
    private final MemorySegment counts = Arena.ofAuto().allocate(8, 4);

    int get(int index) {
      return counts.getAtIndex(ValueLayout.JAVA_INT, index);
    }

    void count(int index) {
      counts.setAtIndex(ValueLayout.JAVA_INT, index, get(index) + 1);
    }

    @Test
    void before() {
      Repairs.both(() -> count(0), () -> count(0));
      assertEquals(2, get(0) + get(1));
    }

    @Test
    void after() {
      Repairs.both(() -> count(0), () -> count(1));
      assertEquals(2, get(0) + get(1));
    }
  }
}
