package dev.redflag.predict;

import dev.redflag.predict.instrument.ContainerCall;
import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.thread.CallChain;
import dev.redflag.runtime.thread.Work;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The latest calls on one container, for the container as a whole and per key. Guarded by itself.
 */
@NullMarked
final class ContainerHistory extends IdentityEntry {
  private static final int MAX_KEYS = 1_024;
  private static final int WEIGHT = 512;

  /**
   * One execution of a call.
   *
   * @param epoch the thread's epoch before the call
   * @param guard for an act that no lock ties to its check, that check
   * @param stack the stack trace of this or an earlier execution of the call
   */
  record Execution(
      ContainerCall call,
      ContainerCall.@Nullable Guard guard,
      long epoch,
      String thread,
      CallChain stack,
      @Nullable Work work) {}

  /** The latest execution of some kind, and the latest one by another thread. */
  static final class Latest {
    private @Nullable Execution first;
    private @Nullable Execution second;

    void add(Execution execution) {
      if (first != null && Epoch.thread(first.epoch()) != Epoch.thread(execution.epoch())) {
        second = first;
      }
      first = execution;
    }

    /** Returns an execution by another thread that a clock does not know, or null. */
    @Nullable Execution unknownTo(int thread, VectorClock clock) {
      return isUnknown(first, thread, clock)
          ? first
          : isUnknown(second, thread, clock) ? second : null;
    }

    private static boolean isUnknown(@Nullable Execution execution, int thread, VectorClock clock) {
      return execution != null
          && Epoch.thread(execution.epoch()) != thread
          && Epoch.clock(execution.epoch()) > clock.get(Epoch.thread(execution.epoch()));
    }
  }

  /** The calls that concern one key, or the container as a whole. */
  static final class Calls {
    final Latest updates = new Latest();
    final Latest removals = new Latest();
    final Latest acts = new Latest();
  }

  /** The histories of all containers. It keeps none of them alive. */
  static final class Table extends IdentityTable<ContainerHistory> {
    @Override
    protected ContainerHistory create(Object referent, int hash) {
      grew(WEIGHT);
      return new ContainerHistory(referent, hash);
    }
  }

  final Calls whole = new Calls();
  private final Map<Long, Calls> byKey = new LinkedHashMap<>(2);

  /** Whether a check was made on the container. Until then, most updates are not recorded. */
  volatile boolean checked;

  private ContainerHistory(Object container, int hash) {
    super(container, hash);
  }

  Calls of(long key) {
    return byKey.computeIfAbsent(key, absent -> new Calls());
  }

  /** Drops the oldest key if there are too many, and returns whether it did. */
  boolean trim() {
    if (byKey.size() <= MAX_KEYS) {
      return false;
    }
    byKey.remove(byKey.keySet().iterator().next());
    return true;
  }

  @Override
  public long weight() {
    return WEIGHT;
  }
}
