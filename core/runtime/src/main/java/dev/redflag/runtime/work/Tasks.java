package dev.redflag.runtime.work;

import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.shadow.Sweeper;
import dev.redflag.runtime.thread.CallChain;
import dev.redflag.runtime.thread.History;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import org.jspecify.annotations.Nullable;

/** Carries a test from the thread that submits a task to the thread that runs the task. */
public final class Tasks {
  private static final Submissions SUBMISSIONS = new Submissions();

  static {
    Sweeper.add(SUBMISSIONS);
  }

  private Tasks() {}

  /** The latest submission of one task. */
  private static final class Submission extends IdentityEntry {
    volatile @Nullable Work work;

    volatile @Nullable History submitter;

    Submission(Object task, int hash) {
      super(task, hash);
    }

    @Override
    protected void dispose() {
      work = null;
      submitter = null;
    }
  }

  private static final class Submissions extends IdentityTable<Submission> {
    @Override
    protected Submission create(Object task, int hash) {
      return new Submission(task, hash);
    }
  }

  /** Records that the current thread submits a task. */
  public static void submit(ThreadState t, Object task) {
    if (!RunningTests.haveStarted()) {
      return;
    }
    Work work = t.history.work;
    if (work != null) {
      work.test().contacts.onSubmit(task);
    }
    // A runner's periodic task, which submits itself again, synchronizes with every test.
    boolean ofRunner = work == null && t.activity.precedesTests;
    TestCase test = ofRunner ? null : Attribution.likelyTest(t);
    Submission submission = SUBMISSIONS.get(task);
    submission.submitter = t.history;
    if (test == null) {
      submission.work = null;
    } else if (work != null && work.source() == Work.Source.TASK) {
      submission.work = work; // a subtask keeps the submission that the test made
    } else {
      CallChain chain = test.tryRecordSubmission() ? new CallChain() : null;
      submission.work = new Work(test, Work.Source.TASK, chain);
    }
  }

  /** Makes the current thread work for the test that submitted a task. */
  public static void begin(ThreadState t, Object task) {
    Submission submission = find(task);
    if (submission != null) {
      adopt(t, submission.work);
    }
  }

  /**
   * Records that the current thread has taken a task from a queue. A worker now runs the task. A
   * thread that runs a test itself still works for that test.
   */
  public static void take(ThreadState t, Object task) {
    Work work = t.history.work;
    Submission submission = (work != null && work.source() == Work.Source.TEST) ? null : find(task);
    // A thread's own submission, such as an entry in a cache's write buffer, must not turn a guess
    // into a certainty. If its pool is not modelled, no later task would correct the test.
    boolean isGuessed = work == null || !work.isCertain();
    if (submission != null && !(isGuessed && submission.submitter == t.history)) {
      adopt(t, submission.work);
    }
  }

  private static @Nullable Submission find(Object task) {
    return RunningTests.haveStarted() ? SUBMISSIONS.find(task) : null;
  }

  private static void adopt(ThreadState t, @Nullable Work work) {
    t.workFor(work);
    if (work != null) {
      TestThreads.onWork(t, work.test());
    }
  }

  /** Makes a new thread work for the test of the thread that starts it. */
  public static void inherit(ThreadState parent, ThreadState child) {
    Work work = parent.history.work;
    if (work != null) {
      child.history.work = new Work(work.test(), Work.Source.THREAD_START, null);
      TestThreads.onWork(child, work.test());
    }
  }
}
