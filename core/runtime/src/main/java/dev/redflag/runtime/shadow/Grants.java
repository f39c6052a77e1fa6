package dev.redflag.runtime.shadow;

import dev.redflag.runtime.memory.Memory;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain Permit permits} of one chunk: an exclusive one, or any number for reads. They
 * change under the lock of the chunk's {@link ElementRuns}, which stay open while there are any.
 */
@NullMarked
public final class Grants {
  /** Threads with a higher id get no permit. */
  public static final int MAX_THREAD = 1_023;

  private static final Permit[] NO_PERMITS = {};
  private static final int NOBODY = -1;

  /** By thread id. A thread that inherits an id is ordered after the former holder. */
  private @Nullable Permit[] permits = NO_PERMITS;

  private int owner = NOBODY;
  private int setbacks;

  Grants() {}

  /** Returns the permit of a thread, or {@link Permit#NONE}. It needs no lock. */
  public Permit of(int thread) {
    @Nullable Permit[] all = permits;
    Permit found = thread < all.length ? all[thread] : null;
    return found == null ? Permit.NONE : found;
  }

  /** Returns true if no thread has a permit. */
  public boolean isEmpty() {
    return permits.length == 0;
  }

  /** Returns true if a thread has an exclusive permit. */
  public boolean isExclusive() {
    return owner != NOBODY;
  }

  /** Returns how often the permits were revoked, or one was refused. It needs no lock. */
  public int setbacks() {
    return setbacks;
  }

  /** Notes that the chunk's history has allowed no permit. */
  public void refuse() {
    setbacks = Math.min(setbacks + 1, Short.MAX_VALUE);
  }

  /** Adds a permit that conflicts with no other. */
  public void add(int thread, Permit permit) {
    if (thread >= permits.length) {
      permits = Arrays.copyOf(permits, thread + 1);
    }
    permits[thread] = permit;
    owner = permit.covers(true) ? thread : NOBODY;
  }

  /** Revokes the permits, unless they allow a thread to record an access in the ordinary way. */
  public void revokeFor(int thread, boolean write) {
    if (isExclusive() ? owner != thread : write) {
      revoke(thread);
    }
  }

  /**
   * Revokes all permits, and waits for the stores that other threads are making under them.
   *
   * @param thread the id of the caller's thread, or a negative number
   */
  public void revoke(int thread) {
    boolean isOwn = isExclusive() && owner == thread;
    if (!isEmpty()) {
      dispose();
      refuse();
      if (!isOwn) {
        Memory.awaitPlainStores();
      }
    }
  }

  /** Revokes all permits of a chunk whose words no longer matter. It needs no lock. */
  void dispose() {
    for (Permit permit : permits) {
      if (permit != null) {
        permit.revoke();
      }
    }
    permits = NO_PERMITS;
    owner = NOBODY;
  }
}
