package dev.redflag.explore.runtime.memory;

import dev.redflag.explore.runtime.memory.Write.Promise;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which older writes a read may return. One thread uses it at a time.
 *
 * <p>A write is hidden from a thread if a later write of its variable, or a read of such a write,
 * happens before the thread's present. The detector's clocks decide that. Every other rule, that of
 * volatile accesses and that of fences, makes a thread a witness of the writes that it must see, so
 * the same clocks pass those on.
 *
 * <p>Each approximation hides more than the Java memory model does. The result is therefore always
 * allowed, but not every allowed result occurs.
 */
public final class MemoryModel {
  /** The values that are kept of one variable. */
  public static final int MAX_WRITES = 8;

  /** The variables that have a history. */
  public static final int MAX_VARIABLES = 512;

  /**
   * The most recently used one is last. This is no hash table, because hashing the program's
   * objects would change the hash codes that a replay reproduces.
   */
  private final List<WriteHistory> histories = new ArrayList<>();

  private boolean hasFences;
  private long writes;
  private long dropped;

  /** Returns true if no variable has a history. */
  public boolean isEmpty() {
    return histories.isEmpty();
  }

  /** Returns the number of older values that were dropped because of a bound. */
  public long dropped() {
    return dropped;
  }

  /** Returns the history of a variable, and discards it if unobserved code has written since. */
  private @Nullable WriteHistory find(Variable variable) {
    for (int i = histories.size() - 1; i >= 0; i--) {
      if (histories.get(i).isOf(variable)) {
        WriteHistory found = histories.remove(i);
        if (!found.latest().holds(variable.load())) {
          return null;
        }
        histories.add(found);
        return found;
      }
    }
    return null;
  }

  // ---- accesses ---------------------------------------------------------------------------------

  /** Returns the writes that a read may return instead of the latest one, the newest first. */
  public List<Write> olderWrites(ThreadState t, Variable variable, Access read) {
    WriteHistory history = find(variable);
    if (history == null) {
      return List.of();
    } else if (read.has(Access.VOLATILE)) {
      history.coveredBy(Promise.SEQUENTIAL).addWitness(t.useEpoch());
    }
    return history.olderFor(t);
  }

  /** Returns the latest write of a variable. */
  public Write latestWrite(Variable variable) {
    WriteHistory history = find(variable);
    return history == null ? new Write(variable) : history.latest();
  }

  /** Records that a read is about to return a write. */
  public void read(ThreadState t, Variable variable, Access read, Write seen) {
    seen.addWitness(t.useEpoch());
    if (read.has(Access.VOLATILE)) {
      seen.add(Promise.SEQUENTIAL);
    }
    if (hasFences
        && (read.has(AccessModes.ACQUIRE) || (variable.isReference() && seen.value() != null))) {
      see(t, Promise.FENCED);
    }
  }

  /**
   * Prepares for a write or an update, which always reads the latest value.
   *
   * @param watches whether the variable gets a history if it has none
   * @return what must run once the access is over
   */
  public Runnable beginWrite(ThreadState t, Variable variable, Access access, boolean watches) {
    WriteHistory found = find(variable);
    WriteHistory history = (found == null && watches) ? watch(variable) : found;
    if (history != null) {
      SyncObject releases = variable.releases(t);
      history.latest().released = releases == null ? null : releases.clock;
    }
    if (access.has(AccessModes.READ)) {
      read(t, variable, access, latestWrite(variable));
    }
    if (access.has(AccessModes.RELEASE)) {
      promise(t, Promise.RELEASED);
    }
    long epoch = t.useEpoch(); // A releasing write publishes this epoch, and then begins another.
    return new Runnable() {
      @Override
      public void run() {
        if (history != null) {
          endWrite(history, variable, access, epoch);
        }
      }
    };
  }

  private WriteHistory watch(Variable variable) {
    if (histories.size() == MAX_VARIABLES) {
      dropped += histories.remove(0).size() - 1;
    }
    WriteHistory history = new WriteHistory(variable);
    histories.add(history);
    return history;
  }

  /**
   * An access that leaves the value as it was, like a failed swap, merges with the latest write.
   */
  private void endWrite(WriteHistory history, Variable variable, Access access, long epoch) {
    if (!history.latest().holds(variable.load())) {
      history.add(new Write(variable, access, ++writes));
    }
    if (history.size() > MAX_WRITES) {
      history.dropOldest();
      dropped++;
    }
    Write write = history.latest();
    write.addWitness(epoch);
    if (access.has(AccessModes.ATOMIC)) {
      write.add(Promise.ATOMIC);
    }
    if (access.has(Access.VOLATILE)) {
      write.add(Promise.SEQUENTIAL);
    }
  }

  // ---- other events -----------------------------------------------------------------------------

  /** Records a fence. A full fence both acquires and releases. */
  public void fence(ThreadState t, boolean acquires, boolean releases) {
    if (acquires) {
      see(t, Promise.RELEASED);
      see(t, Promise.FENCED);
    }
    if (acquires && releases) {
      see(t, Promise.SEQUENTIAL);
      promise(t, Promise.SEQUENTIAL);
    }
    if (releases) {
      hasFences = true;
      promise(t, Promise.FENCED);
    }
  }

  /**
   * Records a call on a concurrent object of the JDK. Methods such as {@code isEmpty} synchronize
   * in fact, although the detector knows only the edges that their documentation promises.
   */
  public void handOver(ThreadState t) {
    see(t, Promise.HANDED_OVER);
    promise(t, Promise.HANDED_OVER);
  }

  /** Records that a thread has waited. Opaque and stronger writes have reached it meanwhile. */
  public void resume(ThreadState t) {
    see(t, Promise.ATOMIC);
  }

  /** Makes a thread see the latest values, because it has run code that may access anything. */
  public void catchUp(ThreadState t) {
    for (WriteHistory history : histories) {
      history.latest().addWitness(t.useEpoch());
    }
  }

  /**
   * Records that a thread has constructed an object. Within what its final fields lead to, no
   * thread reads older values than this one does.
   *
   * @param isBehindFinal true if the object is the value of a final field of the constructed one
   */
  public void freeze(ThreadState t, Object object, boolean isBehindFinal) {
    FrozenObjects frozen = null;
    for (WriteHistory history : histories) {
      if (history.hidesFrom(t)) {
        frozen = frozen == null ? new FrozenObjects(object, isBehindFinal) : frozen;
        boolean isFrozen = frozen.contains(history.base());
        while ((isFrozen || !frozen.isComplete()) && history.hidesFrom(t)) {
          history.dropOldest();
          dropped += isFrozen ? 0 : 1;
        }
      }
    }
  }

  private void see(ThreadState t, Promise promise) {
    for (WriteHistory history : histories) {
      history.coveredBy(promise).addWitness(t.useEpoch());
    }
  }

  private void promise(ThreadState t, Promise promise) {
    for (WriteHistory history : histories) {
      history.knownTo(t).add(promise);
    }
  }
}
