package dev.redflag.agent.lifecycle;

import dev.redflag.agent.output.StandardError;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;

/** Work of ours in a thread of the program: with the hooks off, and without an exception. */
public final class Guarded implements Runnable {
  private final Runnable work;

  public Guarded(Runnable work) {
    this.work = work;
  }

  @Override
  public void run() {
    ThreadState t = Threads.current();
    boolean before = t.enterRuntime();
    try {
      work.run();
    } catch (Throwable error) {
      StandardError.say("the report failed with " + error + ".");
    } finally {
      t.inRuntime = before;
    }
  }
}
