package dev.redflag.scan;

import org.jspecify.annotations.Nullable;

/** The state of the walk at one step. */
record WalkPoint(CodeWalk walk, CallTrace trace, Guards guards, Timing timing) {
  WalkPoint under(Guards other) {
    return new WalkPoint(walk, trace, other, timing);
  }

  void record(ObjectPath path, @Nullable String object, boolean isWrite) {
    walk.effects++;
    if (trace.method().owner.isChecked) {
      walk.log.record(
          new AccessLog.Variable(path, object),
          new AccessLog.Manner(isWrite, guards, timing),
          trace);
    }
  }
}
