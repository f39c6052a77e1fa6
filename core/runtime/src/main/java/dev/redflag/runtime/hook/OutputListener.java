package dev.redflag.runtime.hook;

import org.jspecify.annotations.NullMarked;

/** Learns of each attempt to reach a network address or to start a process. */
@NullMarked
public interface OutputListener {
  /**
   * Is called before the attempt, and may refuse it by throwing.
   *
   * @param target an address or a {@link ProcessBuilder}
   */
  void onOutput(Object target) throws Exception;
}
