package dev.redflag.api;

/**
 * Declares happens-before edges that Redflag cannot observe. The actions of a thread before {@link
 * #happensBefore} happen before the actions of another thread after a later call of {@link
 * #happensAfter} with the same object.
 *
 * <p>These methods do not synchronize threads, and do nothing without the agent. Use them only to
 * describe synchronization that exists by other means, because a false declaration hides races.
 *
 * @since 0.1.0
 */
public final class Redflag {
  private Redflag() {}

  /**
   * Declares a release. The earlier actions of the calling thread happen before the actions that
   * follow a later call of {@link #happensAfter} with the same object.
   *
   * @param object any object, compared by identity; {@code null} has no effect
   */
  public static void happensBefore(Object object) {}

  /**
   * Declares an acquire. The actions that preceded an earlier call of {@link #happensBefore} with
   * the same object happen before the later actions of the calling thread.
   *
   * @param object any object, compared by identity; {@code null} has no effect
   */
  public static void happensAfter(Object object) {}

  /**
   * Returns whether Redflag is checking this JVM. This method uses reflection on each call, so keep
   * it out of hot code.
   *
   * @return {@code true} if the agent is active
   */
  public static boolean isActive() {
    try {
      Class<?> hook = Class.forName("java.redflag.Hook", true, null);
      return (Boolean) hook.getMethod("isActive").invoke(null);
    } catch (ReflectiveOperationException | LinkageError notThere) {
      return false;
    }
  }
}
