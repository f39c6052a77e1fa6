package dev.redflag.runtime.thread;

import dev.redflag.runtime.clock.VectorClock;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The calls on JDK objects that a thread has begun, and that must be checked again however they
 * end. The innermost is last. A call that ends takes along those that were left above it.
 */
@NullMarked
public final class TriedCalls {
  /** Calls that are nested more deeply are not tracked. */
  private static final int MAX_DEPTH = 1 << 16;

  private final JdkCallState owner;
  private final CallbackOrder order = new CallbackOrder();
  private @Nullable Call[] calls = new Call[4];
  private int depth;

  /** A call in progress. The object is used again for later calls. */
  public static final class Call {
    /** The object on which the call is made, or the spliterator of a stream. */
    public @Nullable Object receiver;

    /** The elements before a call that moves them, the key of a call on a map, or the stream. */
    public @Nullable Object operand;

    /**
     * The size before a call that may change it and then throw, or the number of sources that a
     * stream has finished, or else -1.
     */
    public int size;

    public int method;
    public int site;

    /** True if a default method of the JDK runs the call, and reports each step of its iterator. */
    public boolean usesIterator;

    /** The number of the calling method, by which its handlers name its calls. */
    int body;

    /** The thread's clock at the start of a call with a callback; null for other calls. */
    public @Nullable VectorClock clock;

    /** The thread's epoch, and the counters of its {@link CallbackOrder}, at that time. */
    public long epoch;

    public int handOvers;
    public int signals;
    public int polls;
  }

  TriedCalls(JdkCallState owner) {
    this.owner = owner;
  }

  /** Begins a call, and returns its token, or -1 if it cannot be tracked. */
  public int begin(
      Object receiver, @Nullable Object operand, int size, int method, int site, int body) {
    if (depth == calls.length) {
      if (depth == MAX_DEPTH) {
        return -1;
      }
      calls = Arrays.copyOf(calls, depth << 1);
    }
    Call call = calls[depth];
    if (call == null) {
      call = new Call();
      calls[depth] = call;
    }
    call.receiver = receiver;
    call.operand = operand;
    call.size = size;
    call.method = method;
    call.site = site;
    call.body = body;
    call.usesIterator = false;
    return depth++;
  }

  /** Notes that the call with a token runs a callback, and what its thread knows before that. */
  public void expectCallback(int token, ThreadState t) {
    Call call = get(token);
    if (call != null) {
      call.clock = t.clock;
      call.epoch = t.useEpoch();
      call.handOvers = order.handOvers();
      call.signals = order.signals();
      call.polls = order.polls();
      owner.callbacks = order;
    }
  }

  /** Returns the call with a token, or null if it has ended. */
  public @Nullable Call get(int token) {
    return (token >= 0 && token < depth) ? calls[token] : null;
  }

  /** Returns the innermost call, or null if there is none. */
  public @Nullable Call innermost() {
    return get(depth - 1);
  }

  /** Returns the token of the innermost call that a method has made, or -1. */
  public int innermostOf(int body) {
    for (int token = depth - 1; token >= 0; token--) {
      Call call = calls[token];
      if (call != null && call.body == body) {
        return token;
      }
    }
    return -1;
  }

  /** Ends the call with a token. */
  public void end(int token) {
    while (depth > token) {
      Call call = calls[--depth];
      if (call != null) {
        call.receiver = null;
        call.operand = null;
        call.clock = null;
      }
    }
    if (depth == 0) {
      owner.callbacks = null;
      order.reset();
    }
  }
}
