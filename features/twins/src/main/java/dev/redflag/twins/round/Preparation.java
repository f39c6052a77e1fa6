package dev.redflag.twins.round;

import dev.redflag.agent.context.CallStack;
import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceScreen;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.twins.roots.HeldRaces;
import dev.redflag.twins.roots.Parties;
import dev.redflag.twins.roots.Ruling;
import dev.redflag.twins.shared.Hidden;
import dev.redflag.twins.shared.ThreadMocks;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A test whose first instance the framework's own thread creates, before the twins start. */
final class Preparation {
  /*
   * A field initializer that initializes a static field lazily would hide that race. So if the
   * framework's thread is about to write such a field, another thread creates the second twin's
   * instance at once, and the two meet. Only races on static fields count then.
   */
  private static final long JOIN_MILLIS = 10_000;

  final Instances instances = new Instances();
  final HeldRaces races;

  private final Rounds rounds;
  private final @Nullable SecondInstance secondInstance;
  private volatile @Nullable Overlap overlap;

  private record Overlap(Twin first, Twin second, Meetings meetings) {}

  /** Creates the record of a test. Without a second instance, nothing is created early. */
  Preparation(Rounds rounds, @Nullable SecondInstance secondInstance) {
    this.rounds = rounds;
    this.secondInstance = secondInstance;
    races =
        new HeldRaces(
            rounds.code,
            () -> instances.roots(rounds.commonFixtures()).withArguments(rounds.sharedArguments()),
            rounds.log::addDropped);
  }

  /**
   * Lets the current thread wait for the other one before it writes a static field that it has
   * read.
   */
  void meetAtUpdate(int site) {
    if (secondInstance == null
        || rounds.attempts[site] > 0
        || !Hidden.get(
            () -> isInConstructorOfTest() && ThreadMocks.ofCurrentThread().isEmpty(), false)) {
      TwinSites.close(site);
      return;
    }
    Overlap known = overlap;
    Meetings meetings = (known == null ? startSecond(secondInstance) : known).meetings;
    Hidden.run(() -> meetings.arrive(site));
  }

  /** No second thread could follow into a class initializer, or into the start of a container. */
  private boolean isInConstructorOfTest() {
    List<StackWalker.StackFrame> frames = CallStack.walk(Stream::toList);
    return frames.stream().noneMatch(CallStack::isInitializer)
        && frames.stream()
            .anyMatch(
                frame ->
                    frame.getMethodName().equals("<init>")
                        && rounds.roles.isTest(frame.getClassName()));
  }

  private Overlap startSecond(SecondInstance instance) {
    TestCase test = new TestCase(instance.test(), false, Threads.current().epoch);
    Twin first = new Twin(0, test, twin -> {});
    first.worker = Thread.currentThread();
    Twin second = new Twin(1, test, twin -> create(twin, instance));
    Overlap started = new Overlap(first, second, new Meetings(first, second, rounds, null));
    overlap = started;
    Hidden.run(() -> rounds.early.put(second.part, this));
    second.thread.start();
    return started;
  }

  private void create(Twin twin, SecondInstance instance) {
    Threads.current().history.workFor(new Work(twin.part, Work.Source.TEST, null));
    rounds.prepared.set(this);
    instance.createEarly();
    twin.stage = Twin.Stage.ENDED;
  }

  /** Takes a race between the two constructors. The hooks are off. */
  void hold(RaceScreen.Candidate race) {
    if (race.kind() == RaceRecord.LocationKind.STATIC) {
      races.tryAdd(race, Parties.BOTH_TWINS);
    } else {
      rounds.log.addDropped(race.variable(), Ruling.OUTSIDE_TEST);
    }
  }

  /** Waits for the second instance, if another thread creates it. The first one exists by now. */
  void finish() {
    Overlap started = overlap;
    if (started == null) {
      return;
    }
    started.first.stage = Twin.Stage.ENDED;
    try {
      started.second.thread.join(rounds.hasTimeLimits ? JOIN_MILLIS : 0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (started.second.thread.isAlive()) {
      rounds.abandon(started.second.part);
      started.second.thread.interrupt();
    }
    started.second.part.finish();
    Hidden.run(() -> rounds.early.remove(started.second.part));
  }
}
