package java.redflag;

import org.jspecify.annotations.NullMarked;

/** The main class of a worker JVM, and the replacement of a main class that is explored. */
@NullMarked
public final class ExploreMain {
  private ExploreMain() {}

  /** Runs a program or tests under many schedules. */
  public static void main(String[] arguments) {
    ExploreRunHook.installed().runMain(arguments);
  }
}
