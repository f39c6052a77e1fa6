package dev.redflag.agent.mode.twins.round;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The static fields in which the twins of one test have put a mock or a fake. Such a field keeps
 * one until both twins have removed theirs, so that neither runs the real code. Callers have the
 * hooks off.
 */
final class SwappedFields {
  /** What each twin has stored in one field. */
  private static final class Swap {
    final @Nullable Object[] mocks = new Object[2];
    final List<Set<Object>> installed = List.of(identitySet(), identitySet());

    /** The last value that was no mock. It is valid if {@link #isRestored}. */
    @Nullable Object real;

    boolean isRestored;
  }

  /** Held from the choice of a value until it is stored, so that the stores keep that order. */
  private final ReentrantLock storing = new ReentrantLock();

  private final Map<String, Swap> swaps = new ConcurrentHashMap<>();

  boolean contains(String field) {
    return swaps.containsKey(field);
  }

  /** Waits for the other twin's store. It gives up, because that store may have thrown. */
  void beginStore(long timeoutSeconds) {
    try {
      boolean unused = storing.tryLock(timeoutSeconds, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  void endStore() {
    if (storing.isHeldByCurrentThread()) {
      storing.unlock();
    }
  }

  /** Returns what the field gets when a twin assigns it a mock. */
  synchronized @Nullable Object storeMock(int twin, String field, Object mock) {
    Swap swap = swaps.computeIfAbsent(field, name -> new Swap());
    if (swap.mocks[twin] == null || !swap.installed.get(1 - twin).contains(mock)) {
      swap.mocks[twin] = mock;
      swap.installed.get(twin).add(mock);
      return mock;
    }
    // The twin restores the value that it has saved, which was the other's mock.
    swap.mocks[twin] = null;
    return (swap.mocks[1 - twin] == null && swap.isRestored) ? swap.real : mock;
  }

  /** Returns what the field gets when a twin assigns it anything but a mock. */
  synchronized @Nullable Object storeReal(
      int twin, String field, @Nullable Object real, boolean otherHasEnded) {
    Swap swap = swaps.computeIfAbsent(field, name -> new Swap());
    swap.mocks[twin] = null;
    swap.real = real;
    swap.isRestored = true;
    return (otherHasEnded || swap.mocks[1 - twin] == null) ? real : swap.mocks[1 - twin];
  }

  private static Set<Object> identitySet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }
}
