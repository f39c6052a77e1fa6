package dev.redflag.runtime.hook;

/** Is notified before {@link Runtime#halt} ends the JVM. */
public interface HaltListener {
  /** Receives the exit status. It must not throw. */
  void onHalt(int status);
}
