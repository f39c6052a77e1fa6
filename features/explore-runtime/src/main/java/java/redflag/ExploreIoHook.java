package java.redflag;

import dev.redflag.explore.runtime.hook.IoHooks;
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
  public static void listening(Object descriptor, int backlog) {
    IoHooks.onListen(descriptor, backlog);
  }

  /** Runs after an attempt to accept a connection; see {@link IoHooks#onAccept}. */
  public static void accepted(int result, Object descriptor) {
    if (result > 0) {
      IoHooks.onAccept(descriptor);
    }
  }

  /** Filters the result of a write from one buffer; see {@link IoHooks#afterWrite}. */
  public static int written(int result, long[] total, boolean blocking, Object source) {
    return blocking
        ? (int) IoHooks.afterWrite(result, total, !IoHooks.hasRemaining(source))
        : result;
  }

  /** Filters the result of a gathering write; see {@link IoHooks#afterWrite}. */
  public static long written(
      long result, long[] total, boolean blocking, Object[] sources, int first, int count) {
    boolean complete = true;
    for (int i = first; i < first + count; i++) {
      complete &= !IoHooks.hasRemaining(sources[i]);
    }
    return blocking ? IoHooks.afterWrite(result, total, complete) : result;
  }

  /** See {@link IoHooks#beforeConnect}. */
  public static void beforeConnect(int port, int millis, Object socket) {
    IoHooks.beforeConnect(port, millis, socket);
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
