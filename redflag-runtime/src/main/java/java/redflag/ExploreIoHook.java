package java.redflag;

import dev.redflag.runtime.mode.explore.hook.IoHooks;
import org.jspecify.annotations.NullMarked;

/** What the channels and sockets of the JDK call during exploration. */
@NullMarked
public final class ExploreIoHook {
  private ExploreIoHook() {}

  /** See {@link IoHooks#onOperation}. */
  public static void operating(Object descriptor, boolean writes) {
    IoHooks.onOperation(descriptor, writes);
  }

  /** See {@link IoHooks#onListen}. */
  public static void listening(Object descriptor) {
    IoHooks.onListen(descriptor);
  }

  /** See {@link IoHooks#onConnect}. */
  public static void connecting(int port) {
    IoHooks.onConnect(port);
  }

  /** See {@link IoHooks#beforePoll}. */
  public static long polling(Object descriptor, int event, long millis) {
    return IoHooks.beforePoll(descriptor, event, millis);
  }

  /**
   * Like {@link #polling}, for the descriptor of a selector, which has input if a channel is ready.
   */
  public static int selecting(int descriptor, int millis) {
    return (int) IoHooks.beforePoll(descriptor, 0, millis);
  }

  /** See {@link IoHooks#afterPoll}. */
  public static void polled() {
    IoHooks.afterPoll();
  }
}
