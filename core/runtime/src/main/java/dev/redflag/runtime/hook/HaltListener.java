package dev.redflag.runtime.hook;

import org.jspecify.annotations.NullMarked;

/** Is notified before {@link Runtime#halt} ends the JVM. */
@NullMarked
public interface HaltListener {
  /** Receives the exit status. It must not throw. */
  void onHalt(int status);
}
