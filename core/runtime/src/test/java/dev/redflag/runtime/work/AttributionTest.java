package dev.redflag.runtime.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AttributionTest {
  private final ThreadState t = Threads.current();
  private final TestCase first = RunningTests.start(t, "first", false);
  private final Work worker = new Work(first, Work.Source.THREAD_START, null);

  @AfterEach
  void forgetWork() {
    t.history.work = null;
  }

  private Attribution inNextTest(Work earlier) {
    TestCase second = RunningTests.start(t, "second", false);
    Attribution attribution = Attribution.of(t, earlier);
    RunningTests.finish(t, second, null);
    return attribution;
  }

  @Test
  void anAccessOfAThreadThatItsTestDidNotJoinBlamesThatTest() {
    Work earlier = worker.atAccess();
    RunningTests.finish(t, first, null);

    assertThat(inNextTest(earlier).tests()).containsExactly(first);
  }

  @Test
  void aLaterAccessOfASharedThreadBlamesTheRunningTest() {
    RunningTests.finish(t, first, null);

    assertThat(inNextTest(worker.atAccess()).tests())
        .extracting(TestCase::name)
        .containsExactly("second");
  }

  @Test
  void aPooledThreadThatTakesItsOwnTaskDoesNotStayWithThatTest() {
    Object buffered = new Object();
    t.history.work = worker;
    Tasks.submit(t, buffered);
    Tasks.take(t, buffered);
    Work afterwards = t.history.work;
    RunningTests.finish(t, first, null);

    assertThat(inNextTest(afterwards.atAccess()).tests())
        .extracting(TestCase::name)
        .containsExactly("second");
  }

  @Test
  void aThreadThatIsStillRunningBlamesItsTestIfItNeverMetTheNextOne() {
    RunningTests.finish(t, first, null);
    TestCase unknown = new TestCase("second", false, Epoch.of(t.number + 1, Epoch.MAX_CLOCK));
    t.history.work = worker;

    assertThat(Attribution.of(t, new Work(unknown, Work.Source.TEST, null)).tests())
        .containsExactly(first);
  }
}
