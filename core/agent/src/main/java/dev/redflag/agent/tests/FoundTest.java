package dev.redflag.agent.tests;

import org.jspecify.annotations.Nullable;

/**
 * A test that a framework runs in the test JVM.
 *
 * @param type its class; null if its engine is not supported
 * @param displayName the name that its framework shows, if that says more than its id
 * @param mark what its annotations say about exploration
 */
public record FoundTest(
    TestId id, TestNode node, @Nullable Class<?> type, @Nullable String displayName, Mark mark) {
  /**
   * The nearest {@code @Explore} or {@code @NotExplored}.
   *
   * @param schedules the number of schedules in {@code @Explore}, or 0 without it
   */
  public record Mark(int schedules, boolean excluded, boolean weakMemory) {
    public static final Mark NONE = new Mark(0, false, false);
  }

  public boolean isMarked() {
    return mark.schedules() > 0;
  }
}
