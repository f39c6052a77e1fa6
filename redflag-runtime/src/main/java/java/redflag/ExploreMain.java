package java.redflag;

import org.jspecify.annotations.NullMarked;

/** The class that the JVM's launcher runs instead of a main class that is explored. */
@NullMarked
public final class ExploreMain {
  private ExploreMain() {}

  /** Runs the program under many schedules. */
  public static void main(String[] arguments) {
    ExploreRunHook.installed().runMain(arguments);
  }
}
