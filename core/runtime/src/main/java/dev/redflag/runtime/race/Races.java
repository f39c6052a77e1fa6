package dev.redflag.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.doubt.Doubts;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import dev.redflag.runtime.site.Binding;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.FieldRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.SiteBindings;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.PriorAccess;
import dev.redflag.runtime.thread.ThreadState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import jdk.internal.vm.annotation.DontInline;

/**
 * Turns what a detector found into race records, one a variable and pair of sites, and hands them
 * to the sink. Counts repeats; takes the earlier stack later where it was out of the history at
 * first.
 */
public final class Races {

  private static final Map<Key, Tally> TALLIES = new LinkedHashMap<>();
  private static volatile RaceSink sink;
  static volatile RaceScreen screen;
  private static volatile boolean paused;
  private static volatile String detector = "";

  /** Repetitions of a race at each of which its missing earlier stack is looked for. */
  private static final int LOOKS = 64;

  /** Sites whose races could not be recorded at the end of a stack, by their lowest bits. */
  private static final int[] OVERFLOWED = new int[64];

  private Races() {}

  /**
   * A variable and two sites, order-free. No record: hashing one would link a call site in a hook.
   */
  private static final class Key {
    private final String variable;
    private final int low;
    private final int high;

    Key(String variable, int one, int other) {
      this.variable = variable;
      this.low = Math.min(one, other);
      this.high = Math.max(one, other);
    }

    @Override
    public boolean equals(Object o) {
      return o instanceof Key k && low == k.low && high == k.high && variable.equals(k.variable);
    }

    @Override
    public int hashCode() {
      return (variable.hashCode() * 31 + low) * 31 + high;
    }
  }

  /** A race and how often it happened. Guarded by the tallies' monitor. */
  public static final class Tally {
    private RaceRecord record;
    private long count;

    /** Whether the record has a doubt that a later occurrence of the race may be free of. */
    private boolean mayBeProved;

    /** Counts further occurrences once the race is frequent; null before that. */
    private Repeats repeats;

    private final RaceTests tests = new RaceTests();
    private final RaceObjects objects = new RaceObjects();

    private Tally() {}

    /** The race as it was last recorded: when found, and once more when its earlier stack was. */
    public RaceRecord record() {
      return record;
    }

    public long count() {
      return repeats == null ? count : count + repeats.count();
    }
  }

  /** Sets the name of the detector that records are of. */
  public static void detector(String name) {
    detector = name;
  }

  static String detector() {
    return detector;
  }

  /** Stops or resumes the reporting of races, for code that runs as it never would on its own. */
  public static void pause(boolean value) {
    paused = value;
  }

  /** Sets where records go. Without one they are only tallied. */
  public static void sink(RaceSink to) {
    sink = to;
  }

  /** Sets what sees each race before it is recorded. */
  public static void screen(RaceScreen by) {
    screen = by;
  }

  /**
   * Records a race between twins that the screen has held back. The caller has turned the hooks
   * off.
   *
   * @param always whether the sink gets the race even if it is known, so that a further test fails
   */
  public static void admit(RaceRecord made, int site, int earlierSite, long count, boolean always) {
    if (made.evidence() != null) {
      publish(made);
      return;
    }
    String root = made.sharedPath() == null ? "" : made.sharedPath().root();
    // A suspected race must not stand for a later one that is proved.
    Key key =
        new Key(
            made.variable().concat(root).concat(made.doubt() == null ? "" : "?"),
            site,
            earlierSite);
    boolean isNew = addToTally(key, made, count);
    RaceSink to = sink;
    if (to != null && (isNew || always)) {
      to.race(made, !isNew);
    }
  }

  /** Returns true if the screen holds a race back. The caller has turned the hooks off. */
  public static boolean tryHold(RaceScreen.Candidate race) {
    RaceScreen by = screen;
    return by != null && by.tryHold(race);
  }

  /** Counts occurrences of a race, and returns true if they are its first. */
  private static boolean addToTally(Key key, RaceRecord made, long count) {
    synchronized (TALLIES) {
      Tally tally = TALLIES.get(key);
      boolean isNew = tally == null;
      if (isNew) {
        tally = new Tally();
        tally.record = made;
        TALLIES.put(key, tally);
      }
      tally.count += count;
      return isNew;
    }
  }

  /** Returns when the races so far have been reported. The caller has turned the hooks off. */
  public static void drain() {
    RaceSink to = sink;
    if (to != null) {
      to.drain();
    }
  }

  /**
   * Describes the caller as if it had raced, so that the JVM links that code before a real race
   * holds a thread. Nothing is recorded. The caller has turned the hooks off.
   */
  public static RaceRecord warmUp(ThreadState t) {
    Site site = new Site("", "", null, -1, -1, null, null, null, null, false);
    return new Occurrence(
            t,
            new Occurrence.Location(LocationKind.STATIC, "", -1, 0),
            new AccessRecords.Current(t, site, true, Values.Seen.NOTHING),
            new AccessRecords.Earlier(t.prior, 0, null, -1),
            null)
        .describe();
  }

  /** Hands a deadlock or check-then-act to the sink. The caller has turned the hooks off. */
  public static void publish(RaceRecord record) {
    RaceSink to = sink;
    if (to != null && !Faults.isOrderLost()) {
      to.race(record, false);
    }
  }

  /** Forgets the races so far: a new run begins in this JVM. */
  public static void forget() {
    synchronized (TALLIES) {
      TALLIES.clear();
      Arrays.fill(OVERFLOWED, 0);
      Repeats.clear();
    }
  }

  /** All races so far, in the order found: a copy of the list. */
  public static List<Tally> tallies() {
    List<Tally> recorded = new ArrayList<>();
    synchronized (TALLIES) {
      for (Tally tally : TALLIES.values()) {
        if (tally.record != null) { // else its thread is at work on it
          recorded.add(tally);
        }
      }
    }
    return recorded;
  }

  /**
   * The detector found a race on a field.
   *
   * @param target the object; null for a static field
   */
  public static void field(ThreadState t, Object target, int site, Moment moment) {
    if (t.inRuntime || tryCountRepeat(t, site, 0)) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      Binding b = SiteBindings.binding(site);
      if (b.field.isFinal()
          && !FinalFieldRaces.isRace(t, target, b.declaringName, site, moment.writes())) {
        return;
      }
      LocationKind kind = b.field.isStatic() ? LocationKind.STATIC : LocationKind.FIELD;
      String variable = b.declaringName + "." + b.field.name();
      record(t, kind, variable, -1, site, moment.writes(), target, moment);
    } catch (Throwable error) {
      failToReport(site, error);
    } finally {
      t.inRuntime = outer;
    }
  }

  private static void failToReport(int site, Throwable error) {
    if (error instanceof StackOverflowError) {
      OVERFLOWED[site & (OVERFLOWED.length - 1)] = site;
    }
    Faults.caught(error);
  }

  /** Returns a site that has raced without a record, because the stack was full; or else null. */
  public static Site unreportedSite() {
    synchronized (TALLIES) {
      for (int site : OVERFLOWED) {
        if (site != 0 && !isRecorded(site)) {
          return Sites.site(site);
        }
      }
    }
    return null;
  }

  private static boolean isRecorded(int site) {
    for (Map.Entry<Key, Tally> entry : TALLIES.entrySet()) {
      Key key = entry.getKey();
      if ((key.low == site || key.high == site) && entry.getValue().record != null) {
        return true;
      }
    }
    return false;
  }

  private static boolean tryCountRepeat(ThreadState t, int site, int variable) {
    FinalFieldRaces.onOtherRace(t);
    return Repeats.tryCount(t, site, variable);
  }

  /** The detector found a race on a field by an access that was made a while ago. */
  public static void field(ThreadState t, int site, boolean write) {
    if (t.inRuntime) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      Binding b = SiteBindings.binding(site);
      record(t, null, b.declaringName, b.field, site, write);
    } catch (Throwable error) {
      failToReport(site, error);
    } finally {
      t.inRuntime = outer;
    }
  }

  /**
   * The detector found a race on a field that the site is not bound to: by reflection or a clone.
   */
  public static void field(
      ThreadState t, ClassRecord declaring, FieldRecord field, int site, boolean write) {
    field(t, null, declaring.name, field, site, write);
  }

  /** The detector found a race on a field that is accessed by a handle. */
  public static void field(ThreadState t, Object target, Binding b, int site, boolean write) {
    field(t, b.field.isStatic() ? null : target, b.declaringName, b.field, site, write);
  }

  private static void field(
      ThreadState t, Object target, String declaring, FieldRecord field, int site, boolean write) {
    if (t.inRuntime) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      record(t, target, declaring, field, site, write);
    } catch (Throwable error) {
      failToReport(site, error);
    } finally {
      t.inRuntime = outer;
    }
  }

  private static void record(
      ThreadState t, Object target, String owner, FieldRecord f, int site, boolean write) {
    if (f.isFinal()) {
      return; // Nothing here shows that the object had escaped its constructor.
    }
    LocationKind kind = f.isStatic() ? LocationKind.STATIC : LocationKind.FIELD;
    record(t, kind, owner + "." + f.name(), -1, site, write, target, null);
  }

  /** The detector found a race on an array element. */
  public static void element(ThreadState t, Object array, int index, int site, Moment moment) {
    element(t, array, index, site, moment.writes(), moment);
  }

  /** The detector found a race on an array element, by one access of several or long ago. */
  public static void element(ThreadState t, Object array, int index, int site, boolean write) {
    element(t, array, index, site, write, null);
  }

  private static void element(
      ThreadState t, Object array, int index, int site, boolean write, Moment moment) {
    if (t.inRuntime || tryCountRepeat(t, site, System.identityHashCode(array.getClass()))) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      String type = array.getClass().getTypeName();
      record(t, LocationKind.ARRAY, type, index, site, write, array, moment);
    } catch (Throwable error) {
      failToReport(site, error);
    } finally {
      t.inRuntime = outer;
    }
  }

  /** The detector found a race on the state of a JDK object. */
  public static void state(ThreadState t, String owner, int site, boolean write) {
    state(t, null, owner, site, write);
  }

  /**
   * The detector found a race on the state of a JDK object.
   *
   * @param object the object; null if it is not known
   * @param owner the name of its class in reports
   */
  public static void state(ThreadState t, Object object, String owner, int site, boolean write) {
    if (t.inRuntime || tryCountRepeat(t, site, owner.hashCode())) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      Site call = Sites.site(site);
      boolean writes = write || t.jdk.readsForWrite || (call != null && "put".equals(call.field()));
      record(t, LocationKind.OBJECT, owner, -1, site, writes, object, null);
    } catch (Throwable error) {
      failToReport(site, error);
    } finally {
      t.inRuntime = outer;
    }
  }

  /**
   * Two threads were caught at one location at the same time. Called in one of them, with no lock
   * held that the program could wait for.
   *
   * @param made the record of it
   * @param site number of the site of its current access
   * @param earlierSite number of the site of the other
   */
  public static void caught(RaceRecord made, int site, int earlierSite) {
    boolean isNew = addToTally(new Key(made.variable(), site, earlierSite), made, 1);
    RaceSink to = sink;
    if (to != null && isNew) {
      to.race(made, false);
    }
  }

  @DontInline
  private static void record(
      ThreadState t,
      LocationKind kind,
      String variable,
      int index,
      int site,
      boolean write,
      Object holder,
      Moment moment) {
    if (paused || Faults.isOrderLost() || AssumedOrder.covers(t.prior.word)) {
      return;
    }
    FoundRace found = new FoundRace(t, kind, variable, index, site, write, holder, moment);
    RaceScreen by = screen;
    if (by != null && by.tryHold(found.candidate())) {
      return;
    }
    PriorAccess prior = t.prior;
    int priorSite = Epoch.site(prior.word);
    Key key = new Key(variable, site, priorSite);
    Tally tally;
    boolean isNew = false;
    boolean hasNewCause;
    boolean isProvedNow;
    boolean onlyTestIsNew;
    RaceRecord before;
    synchronized (TALLIES) {
      tally = TALLIES.get(key);
      if (tally == null) {
        isNew = true; // and ours to record: who comes next finds the tally
        tally = new Tally();
        TALLIES.put(key, tally);
      }
      if (tally.record == null && OVERFLOWED[site & (OVERFLOWED.length - 1)] == site) {
        isNew = true; // The thread that was to record it has run out of stack.
      }
      tally.count++;
      boolean isInNewTest = tally.tests.add(t);
      boolean isOnNewObject = tally.objects.add(site, holder);
      before = tally.record;
      // A call such as Set.add first reads its object, and is known to write only at its end.
      boolean isWriteNow =
          write
              && kind == LocationKind.OBJECT
              && tally.count == 2
              && before != null
              && !before.current().write();
      hasNewCause = isInNewTest || isOnNewObject || isWriteNow;
      onlyTestIsNew =
          isInNewTest
              && !isOnNewObject
              && before != null
              && before.doubt() == null
              && !isBetter(prior, true, before);
      if (tally.count >= Repeats.FREQUENT && before != null && !tally.mayBeProved) {
        countRepeats(t, tally, kind, variable, site, holder, moment);
      }
      isProvedNow =
          tally.mayBeProved && isLookedAt(tally.count) && Doubts.ofAccess(t, write) == null;
      if (!isNew
          && !hasNewCause
          && !isProvedNow
          && !isBetter(prior, isLookedAt(tally.count), tally.record)) {
        return;
      }
    }
    AccessRecords.Earlier earlier = found.earlier();
    boolean whole = onlyTestIsNew ? earlier.isRemembered() : earlier.hasWholeStack();
    if (!whole) {
      Stacks.watch(priorSite);
      Stacks.watch(site);
      if (isNew) {
        watchField(site);
      }
      if (!isNew && !hasNewCause && !isProvedNow && !isBetter(prior, false, tally.record)) {
        return;
      }
    }
    Occurrence occurrence = found.capture(earlier);
    RaceSink to = sink;
    if (onlyTestIsNew) {
      if (to != null) {
        to.inFurtherTest(occurrence);
      }
      return;
    }
    RaceRecord made = occurrence.describe(whole || isProvedNow ? null : before);
    String doubt = made.doubt();
    synchronized (TALLIES) {
      RaceRecord there = tally.record;
      boolean differsInDoubt = there != null && (doubt == null) != (there.doubt() == null);
      if (isNew || (differsInDoubt ? doubt == null : isBetter(prior, whole, there))) {
        tally.record = made;
        tally.mayBeProved = occurrence.mayBeProvedLater();
      } else if (!hasNewCause) {
        return; // another thread was faster
      }
    }
    if (to != null) {
      to.race(made, !isNew);
    }
  }

  /** Finding the other sites of a field may have to index all sites, which the sink may defer. */
  private static void watchField(int site) {
    Runnable scan =
        new Runnable() {
          @Override
          public void run() {
            Stacks.watchField(site);
          }
        };
    RaceSink to = sink;
    if (to == null) {
      scan.run();
    } else {
      to.defer(scan);
    }
  }

  /** Lets further occurrences of a frequent race skip {@link #record}. */
  private static void countRepeats(
      ThreadState t,
      Tally tally,
      LocationKind kind,
      String variable,
      int site,
      Object holder,
      Moment moment) {
    int hash = 0;
    if (kind == LocationKind.ARRAY) {
      hash = System.identityHashCode(holder.getClass());
    } else if (kind == LocationKind.OBJECT) {
      hash = variable.hashCode();
    } else if (moment == null) {
      return; // the site of a handle or a clone does not determine the field
    }
    if (tally.repeats == null) {
      tally.repeats = new Repeats();
    }
    tally.repeats.install(t, site, hash);
  }

  /**
   * Whether a missing earlier stack is looked for at that repetition: at the first ones, and as
   * many after each power of two. Each look costs a hundred call chains.
   */
  private static boolean isLookedAt(long count) {
    return count - Long.highestOneBit(count) < LOOKS;
  }

  /**
   * Whether a race is worth recording in place of the record that there is: it is more accurate, or
   * it has the earlier stack whole at last. A record that is being made by another thread is left
   * to it.
   */
  private static boolean isBetter(PriorAccess prior, boolean wholeStack, RaceRecord there) {
    if (there == null) {
      return false;
    }
    if (prior.proved != there.proved()) {
      return prior.proved;
    }
    return prior.level != there.level()
        ? prior.level < there.level()
        : wholeStack && !there.earlier().wholeStack();
  }
}
