package dev.redflag.runtime.hook;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Learns of each attempt to reach a network address, a process, a file or native code. */
@NullMarked
public interface EffectListener {
  /**
   * Is called before the attempt, and may refuse it by throwing.
   *
   * @param call the receiver, or null if there is none, followed by the arguments
   * @param event what the method does
   */
  void onEffect(@Nullable Object[] call, String event, String method) throws Exception;
}
