package java.redflag;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The main class of a JVM that Redflag has started. The agent decides what it runs. */
@NullMarked
public final class AgentMain {
  private static volatile @Nullable Runnable program;

  private AgentMain() {}

  /** Sets what the main thread runs. */
  public static void install(Runnable chosen) {
    program = chosen;
  }

  /** Runs the installed program. Without the agent, nothing may run. */
  public static void main(String[] arguments) {
    Runnable chosen = program;
    if (chosen == null) {
      throw new IllegalStateException("Redflag's agent has not started");
    }
    chosen.run();
  }
}
