package dev.redflag.agent.mode.explore.frameworks;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A test that a framework runs in the test JVM.
 *
 * @param unsupported why the test cannot be repeated, or null if it can
 * @param markedSchedules the number of schedules in its {@code @Explore}, or 0 without one
 * @param configuration the settings of its framework that a worker JVM needs as system properties
 */
public record FoundTest(
    TestId id,
    @Nullable Class<?> type,
    @Nullable String unsupported,
    int markedSchedules,
    Map<String, String> configuration) {

  public boolean isMarked() {
    return markedSchedules > 0;
  }
}
