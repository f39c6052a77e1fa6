package dev.redflag.runtime.doubt;

import dev.redflag.runtime.thread.ThreadState;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Possible edges from a library's native output methods to its native input methods. Redflag cannot
 * see what they connect, so any output may reach any input. Methods are named {@code Class.method}.
 */
@NullMarked
public final class NativeIo {
  /** The role of the hook before an output call. */
  public static final int SENDING = 0;

  /** The role of the hook after an output call. */
  public static final int SENT = 1;

  /** The role of the hook after an input call. */
  public static final int RECEIVED = 2;

  /** Replaced, never changed, under the monitor of this class. */
  private static volatile Map<String, Method> called = new HashMap<>();

  /** The output methods that were called. Replaced under the monitor of this class. */
  private static volatile Method[] senders = {};

  /** The native methods of the loaded classes. Guarded by the monitor of this class. */
  private static final Map<String, String> DECLARED = new HashMap<>();

  /** A called method, which is also the channel of its possible edges. */
  private static final class Method {
    final String name;

    /** True once a call has returned, so that the class is loaded and has no such native method. */
    volatile boolean isJava;

    volatile boolean isNative;

    Method(String name) {
      this.name = name;
    }
  }

  private NativeIo() {}

  /** Registers a native method of a class that is being loaded. */
  public static synchronized void declare(String method) {
    DECLARED.put(method, method);
  }

  private static synchronized boolean isDeclared(String method) {
    return DECLARED.containsKey(method);
  }

  /** Returns true if the method has turned out not to be native. */
  public static boolean isJava(String name) {
    Method method = called.get(name);
    return method != null && method.isJava;
  }

  /** Records one end of a possible edge. */
  public static void record(ThreadState t, String name, int role) {
    Method method = called.get(name);
    if (method == null) {
      method = add(name);
    }
    if (!method.isNative) {
      resolve(method, role);
    }
    if (role == SENDING) {
      PossibleEdges.release(t, method); // The first call may precede the loading of its class.
    } else if (role == RECEIVED && method.isNative) {
      for (Method sender : senders) {
        if (sender.isNative || (!sender.isJava && isDeclared(sender.name))) {
          PossibleEdges.acquire(t, sender, "the native I/O from " + sender.name + " to " + name);
        }
      }
    }
  }

  private static synchronized Method add(String name) {
    Method method = called.get(name);
    if (method == null) {
      method = new Method(name);
      Map<String, Method> more = new HashMap<>(called);
      more.put(name, method);
      called = more;
    }
    return method;
  }

  private static synchronized void resolve(Method method, int role) {
    method.isNative = DECLARED.containsKey(method.name);
    method.isJava = !method.isNative && role != SENDING;
    if (role == SENDING && !Arrays.asList(senders).contains(method)) {
      Method[] more = Arrays.copyOf(senders, senders.length + 1);
      more[senders.length] = method;
      senders = more;
    }
  }
}
