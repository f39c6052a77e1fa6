package dev.redflag.explore.runtime.memory;

import dev.redflag.explore.runtime.memory.Write.Promise;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The latest writes of one variable, in the order of the schedule. There is always one. */
final class WriteHistory {
  private final WeakReference<Object> base;
  private final long offset;
  private final List<Write> writes = new ArrayList<>();

  WriteHistory(Variable variable) {
    this.base = new WeakReference<>(variable.base());
    this.offset = variable.offset();
    writes.add(new Write(variable));
  }

  boolean isOf(Variable variable) {
    return offset == variable.offset() && base.refersTo(variable.base());
  }

  @Nullable Object base() {
    return base.get();
  }

  int size() {
    return writes.size();
  }

  Write latest() {
    return writes.get(writes.size() - 1);
  }

  void add(Write write) {
    writes.add(write);
  }

  void dropOldest() {
    writes.remove(0);
  }

  /** Returns the latest write that a thread knows, which hides the earlier ones from it. */
  Write knownTo(ThreadState t) {
    int index = writes.size() - 1;
    while (index > 0 && !writes.get(index).isKnownTo(t)) {
      index--;
    }
    return writes.get(index);
  }

  /** Returns true if some write is hidden from a thread. */
  boolean hidesFrom(ThreadState t) {
    return knownTo(t) != writes.get(0);
  }

  /** Returns the latest write that a promise covers, or else the oldest. */
  Write coveredBy(Promise promise) {
    int index = writes.size() - 1;
    while (index > 0 && !writes.get(index).has(promise)) {
      index--;
    }
    return writes.get(index);
  }

  /**
   * Returns the writes with other values than the latest that a thread may read, the newest first.
   */
  List<Write> olderFor(ThreadState t) {
    List<Write> older = new ArrayList<>();
    Object present = latest().value();
    for (int i = writes.size() - 2, oldest = writes.indexOf(knownTo(t)); i >= oldest; i--) {
      if (!writes.get(i).holds(present)) {
        older.add(writes.get(i));
      }
    }
    return older;
  }
}
