package dev.redflag.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.doubt.Doubts;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.shadow.Sweeper;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.thread.CallChain;
import dev.redflag.runtime.thread.History;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.Attribution;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The latest calls and the latest stubbing of one Mockito mock. A stubbing races with an unordered
 * call by another thread. Calls do not race with each other.
 *
 * <p>The detector cannot check this as a write and a read. {@code when(mock.size())} begins with a
 * call, which takes the mock's lock and so follows all earlier calls, and only the later {@code
 * thenReturn} shows that it was a stubbing. Each call therefore keeps its thread's clock from
 * before that lock.
 */
@NullMarked
public final class MockHistory extends IdentityEntry {
  /** How many threads' latest calls are kept. */
  private static final int THREADS = 8;

  private static final Table TABLE = new Table();

  /** The latest call of each thread, oldest first. All fields are guarded by this object. */
  private final List<Use> calls = new ArrayList<>();

  private @Nullable Use stubbing;
  private String type = "";

  private record Use(
      boolean stubs,
      long epoch,
      VectorClock clock,
      String thread,
      History history,
      @Nullable Work work,
      List<String> locks,
      CallChain chain) {

    static Use now(ThreadState t, boolean stubs) {
      t.epochUsed = true; // The thread's next release must publish this epoch.
      return new Use(
          stubs,
          t.epoch,
          t.clock,
          t.name(),
          t.history,
          t.history.work,
          Arrays.asList(Stacks.locks(t)),
          new CallChain());
    }

    boolean isOfSameThread(Use other) {
      return Epoch.thread(epoch) == Epoch.thread(other.epoch);
    }

    boolean follows(Use other) {
      return isOfSameThread(other)
          || Epoch.clock(other.epoch) <= clock.get(Epoch.thread(other.epoch));
    }
  }

  private MockHistory(Object mock, int hash) {
    super(mock, hash);
  }

  /** Returns the history of a mock. */
  public static MockHistory of(Object mock) {
    return TABLE.get(mock);
  }

  /** Records the start of a call, and reports its race with the latest stubbing. */
  public void recordCall(ThreadState t, String mockedType) {
    Use call = Use.now(t, false);
    Use earlier;
    synchronized (this) {
      type = mockedType;
      int previous = indexOfThread(call);
      if (previous >= 0 || calls.size() == THREADS) {
        calls.remove(Math.max(previous, 0));
      }
      calls.add(call);
      earlier = stubbing;
    }
    if (earlier != null && !call.follows(earlier)) {
      report(t, mockedType, call, earlier);
    }
  }

  /**
   * Records a stubbing, and reports its races with the latest calls.
   *
   * @param lastCall whether the stubbing began with the thread's last call of the mock
   */
  public void recordStubbing(ThreadState t, boolean lastCall) {
    Use now = Use.now(t, true);
    List<Use> earlier;
    Use call;
    String mockedType;
    synchronized (this) {
      stubbing = now;
      earlier = new ArrayList<>(calls);
      call = lastCall ? callOfThread(now) : null;
      mockedType = type;
    }
    Use start = call == null ? now : call;
    for (Use other : earlier) {
      if (!start.follows(other)) {
        report(t, mockedType, now, other);
      }
    }
  }

  private @Nullable Use callOfThread(Use use) {
    int index = indexOfThread(use);
    return index < 0 ? null : calls.get(index);
  }

  private int indexOfThread(Use use) {
    for (int i = 0; i < calls.size(); i++) {
      if (calls.get(i).isOfSameThread(use)) {
        return i;
      }
    }
    return -1;
  }

  private static void report(ThreadState t, String type, Use current, Use earlier) {
    if (Faults.isOrderLost()) {
      return;
    }
    RaceScreen screen = Races.screen;
    if (screen != null && screen.tryDropOfMock(type, earlier.epoch, earlier.work)) {
      return;
    }
    t.prior.word = earlier.epoch;
    t.prior.doubt = null;
    AccessRecord one = describe(type, current);
    AccessRecord other = describe(type, earlier);
    RaceRecord race =
        new RaceRecord(
            Races.detector(),
            RaceRecord.LocationKind.OBJECT,
            type + "$MockitoMock",
            -1,
            true,
            0,
            null,
            false,
            one,
            other,
            Doubts.ofAccess(t, true),
            0,
            Attribution.of(t, earlier.work),
            null,
            null);
    int test = System.identityHashCode(Attribution.likelyTest(t)); // Each test gets the finding.
    Races.caught(race, one.site().hashCode() + test, other.site().hashCode() + test);
  }

  /**
   * Describes a use as an access at the program's line, above the frames of Mockito and the mock.
   */
  private static AccessRecord describe(String type, Use use) {
    StackTraceElement[] frames = use.chain.frames();
    int top = 0;
    while (top < frames.length - 1 && isOfMockito(frames[top].getClassName())) {
      top++;
    }
    String method = use.stubs ? "when" : frames[top].getMethodName();
    if (!use.stubs && top < frames.length - 1) {
      top++;
    }
    StackTraceElement caller = frames[top];
    Site site =
        new Site(
            caller.getClassName(),
            caller.getMethodName(),
            caller.getFileName(),
            caller.getLineNumber(),
            -1,
            null,
            use.stubs ? "org.mockito.Mockito" : type,
            method,
            "()V",
            false);
    return new AccessRecord(
        use.stubs,
        site,
        use.thread,
        AccessRecords.creation(use.history),
        Arrays.copyOfRange(frames, top, frames.length),
        true,
        use.locks.toArray(new String[0]),
        site.operation());
  }

  private static boolean isOfMockito(String className) {
    return className.startsWith("org.mockito.") && !className.contains("$MockitoMock$");
  }

  private static final class Table extends IdentityTable<MockHistory> {
    Table() {
      Sweeper.add(this);
    }

    @Override
    protected MockHistory create(Object mock, int hash) {
      return new MockHistory(mock, hash);
    }
  }
}
