package dev.redflag.agent.lifecycle;

import jdk.internal.misc.VM;
import org.jspecify.annotations.NullMarked;

/** The JVM's debugging agent. */
@NullMarked
public final class Debugger {
  private Debugger() {}

  /** Returns whether the JVM was started so that a debugger can attach. */
  public static boolean isPresent() {
    for (String argument : VM.getRuntimeArguments()) {
      if (argument.startsWith("-agentlib:jdwp") || argument.startsWith("-Xrunjdwp")) {
        return true;
      }
    }
    return false;
  }
}
