package dev.redflag.agent.mode.fast;

import dev.redflag.agent.lifecycle.JvmTime;
import dev.redflag.runtime.mode.fast.ColdWrites;
import dev.redflag.runtime.mode.fast.Gates;
import dev.redflag.runtime.mode.fast.Retirement;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The gates and counters of this JVM. */
@NullMarked
final class LiveGates implements Rearming.Jvm {
  /** Created on first use, because the management classes take long to load. */
  private @Nullable JvmTime time;

  @Override
  public long gatesInUse() {
    return Retirement.gatesInUse();
  }

  @Override
  public long takeRequests() {
    return ColdWrites.takeRequests();
  }

  @Override
  public long threadsStarted() {
    // A thread that native code attaches has no start, but it uses a lane.
    return Threads.forks() + Math.max(Retirement.lanesUsed() - 1, 0);
  }

  @Override
  public boolean hasBusyThreads() {
    return Retirement.hasBusyThreads();
  }

  @Override
  public int progress() {
    return Retirement.progress();
  }

  @Override
  public long compilerTime() {
    if (time == null) {
      time = new JvmTime();
    }
    return time.compiling();
  }

  @Override
  public void setOpen(long gates, boolean open) {
    for (long left = gates; left != 0; left &= left - 1) {
      Gates.first(left).setOpen(open);
    }
  }

  @Override
  public long renewCredit(long gates) {
    long checks = 0;
    for (long left = gates; left != 0; left &= left - 1) {
      checks += Gates.first(left).renewCredit();
    }
    return checks;
  }
}
