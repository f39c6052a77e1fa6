package dev.redflag.runtime.jdk.sync;

import dev.redflag.runtime.thread.CallFrame;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.RunningTests;
import dev.redflag.runtime.work.Tasks;
import org.jspecify.annotations.NullMarked;

/** Steps that follow a task to the thread that runs it. They add no happens-before edge. */
@NullMarked
final class TaskSteps {
  private TaskSteps() {}

  /** The task is about to be submitted. */
  record Submit(Path task) implements Step {
    @Override
    public void run(ThreadState t, CallFrame f) {
      Object submitted = RunningTests.haveStarted() ? task.resolve(f) : null;
      if (submitted != null) {
        Tasks.submit(t, submitted);
      }
    }
  }

  /** The current thread begins to run the task. */
  record Begin(Path task) implements Step {
    @Override
    public void run(ThreadState t, CallFrame f) {
      f.work = t.history.work;
      Object begun = RunningTests.haveStarted() ? task.resolve(f) : null;
      if (begun != null) {
        Tasks.begin(t, begun);
      }
    }
  }

  /** The method that ran a task ends, and the thread returns to what it worked for before. */
  record End() implements Step {
    @Override
    public void run(ThreadState t, CallFrame f) {
      t.history.work = (Work) f.work;
    }
  }
}
