package dev.redflag.detectors.state;

import dev.redflag.runtime.detector.FastPath;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/** The fast path of a detector that skips the accesses which a {@link VarState} covers. */
@NullMarked
public interface SameEpochRules extends FastPath {
  @Override
  @ForceInline
  default boolean isRedundantRead(ThreadState t, TableShadow shadow, int location) {
    return shadow.state(location) instanceof VarState state && state.covers(t, false);
  }

  @Override
  @ForceInline
  default boolean isRedundantWrite(ThreadState t, TableShadow shadow, int location) {
    return shadow.state(location) instanceof VarState state && state.covers(t, true);
  }

  @Override
  @ForceInline
  default boolean isRedundantField(ThreadState t, Object target, long slot, boolean write) {
    VarState state = VarState.find(target, slot);
    return state != null && state.covers(t, write);
  }
}
