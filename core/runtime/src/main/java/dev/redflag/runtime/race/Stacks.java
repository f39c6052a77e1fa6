package dev.redflag.runtime.race;

import dev.redflag.runtime.config.Aims;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.site.AccessShape;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.SiteIndex;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.CallChain;
import dev.redflag.runtime.thread.History;
import dev.redflag.runtime.thread.LocksHeld;
import dev.redflag.runtime.thread.StackBudget;
import dev.redflag.runtime.thread.StackBudget.Purpose;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.TracedSites;
import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/** Takes call chains and the names of the locks held, for reports and for the history. */
public final class Stacks {
  /** How many accesses at a site are remembered once a race there lacked its earlier stack. */
  private static final byte WATCHED = 100;

  /** In place of that number: all are. */
  private static final byte ALWAYS = Byte.MAX_VALUE;

  /** In place of that number: none, and the site is known not to be aimed at. */
  private static final byte NEVER = -1;

  /**
   * What a thread may use when the budget is spent: for a few traces in the project's code, or for
   * passing this many sites of dependencies on its way there.
   */
  private static final int ALLOWANCE = 128;

  private static final String[] NO_LOCKS = {};

  /** By site how many more of its accesses are remembered whatever the history wants. */
  private static volatile byte[] watched = new byte[0];

  /**
   * Whether any site is watched or aimed at. Set before the first is, and never taken back; who
   * does not see it yet remembers an access less.
   */
  private static boolean watching;

  /** The places that are aimed at; null where there are none. */
  private static final Aims aims = RuntimeConfig.get().aims();

  private static long taken;
  private static long skipped;

  static {
    if (aims != null) {
      watching = true;
    }
  }

  /** Learns of each site whose accesses must reach {@link #remember} from now on. */
  public interface WatchListener {
    void onWatch(int site);
  }

  /** Null if there is none. Set before the first hook runs. */
  private static WatchListener listener;

  private Stacks() {}

  /** Sets the one listener. */
  public static void onWatch(WatchListener of) {
    listener = of;
  }

  /** Remembers the access that was just entered into a shadow, if the history wants it. */
  @ForceInline
  public static void remember(ThreadState t, int site) {
    if (watching && mayBeWatched(site) && isWatched(site)) {
      take(t, site, true);
    } else if (t.history.sampler.wants(site)) {
      take(t, site, false);
    }
  }

  /**
   * Ties the stack traces that a check has just taken to the object that it has checked.
   *
   * @param added how many accesses the thread's history had before the check
   */
  @ForceInline
  public static void noteObject(ThreadState t, int added, Object object) {
    if (t.history.added() != added) {
      t.history.noteObject(added, System.identityHashCode(object));
    }
  }

  /** Returns true if the next access at a site certainly gets no stack trace. */
  @ForceInline
  public static boolean isUnwanted(ThreadState t, int site) {
    return !(watching && mayBeWatched(site)) && t.history.sampler.skips(site);
  }

  /** Counts an access if its stack trace is certainly not wanted, and returns whether it did. */
  @ForceInline
  public static boolean trySkip(ThreadState t, int site) {
    return !(watching && mayBeWatched(site)) && t.history.sampler.trySkip(site);
  }

  @DontInline
  private static void take(ThreadState t, int site, boolean atAnyCost) {
    // A replayed thread has no stack. After the access, the stack would show another place.
    if (t.thread == null || t.inRuntime || t.reportsLate) {
      return;
    }
    History history = t.history;
    long start = System.nanoTime();
    if (!atAnyCost && !isAffordable(t, site, start)) {
      if (!hasFreeTraces(t)) {
        history.sampler.rest();
      }
      skipped++;
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      t.name();
      history.add(t.epoch, site, new CallChain(), locks(t));
      taken++;
    } finally {
      t.inRuntime = outer;
    }
    if (!atAnyCost) {
      StackBudget.JVM.charge(start, System.nanoTime());
    }
  }

  /**
   * Returns true if the budget allows a trace. The project's code is exempt at the first execution
   * of a site, and for the first traces of a thread, so that a first race shows both stacks.
   */
  private static boolean isAffordable(ThreadState t, int site, long now) {
    Purpose purpose =
        t.history.added() < History.CAPACITY ? Purpose.YOUNG_THREAD : Purpose.REPETITION;
    if (StackBudget.JVM.affords(
        TracedSites.hasTrace(site) ? purpose : Purpose.UNTRACED_SITE, now)) {
      return true;
    }
    if (!hasFreeTraces(t) && !TracedSites.isNew(site)) {
      return false;
    }
    Site place = Sites.site(site);
    boolean ofProject = place != null && place.owner() != null && !place.owner().dependency;
    t.history.allowanceUsed += ofProject ? costOfFreeTrace(t) : 1;
    return ofProject;
  }

  private static boolean hasFreeTraces(ThreadState t) {
    return t.history.allowanceUsed < ALLOWANCE;
  }

  /** A platform thread gets more traces, because its start costs as much as they do. */
  private static int costOfFreeTrace(ThreadState t) {
    return ALLOWANCE / (t.virtual ? 2 : 8);
  }

  @ForceInline
  private static boolean mayBeWatched(int site) {
    byte[] w = watched;
    return site < w.length && w[site] > 0 || aims != null;
  }

  /** Whether an access at the site is remembered whatever the history wants; counts it. */
  @DontInline
  private static boolean isWatched(int site) {
    byte[] w = watched;
    int left = site < w.length ? w[site] : 0;
    if (left > 0 && left != ALWAYS) {
      w[site]--; // a lost count of two at once does not matter
    }
    return left > 0 || left == 0 && aims != null && isAimed(site);
  }

  /** Whether a site is at one of the places that are aimed at. */
  public static boolean isAimed(int site) {
    byte[] w = watched;
    if (site < w.length && w[site] != 0) {
      return w[site] == ALWAYS;
    }
    Site s = Sites.site(site);
    boolean aimed = s != null && aims.contains(s.className(), s.method(), s.line());
    watch(site, aimed ? ALWAYS : NEVER);
    return aimed;
  }

  /** From now on every access at the site that changes a shadow is remembered, for a while. */
  public static void watch(int site) {
    watch(site, WATCHED);
    if (listener != null) {
      listener.onWatch(site);
    }
  }

  /** As {@link #watch(int)}, at all sites known so far of the field that this one accesses. */
  static void watchField(int of) {
    Site field = Sites.site(of);
    if (field == null || field.field() == null) {
      return;
    }
    for (int number : SiteIndex.BY_NAME.ids(field.field())) {
      if (field.fieldOwner().equals(Sites.site(number).fieldOwner())) {
        watch(number);
      }
    }
  }

  private static synchronized void watch(int site, byte how) {
    watching = true;
    byte[] w = watched;
    if (site >= w.length) {
      watched = w = Arrays.copyOf(w, Math.max(site + 1, w.length << 1));
    }
    if (w[site] != ALWAYS) {
      w[site] = how;
    }
  }

  /** The current call chain, innermost first, without frames of the runtime. */
  public static StackTraceElement[] current() {
    return new CallChain().frames();
  }

  /**
   * Returns the stack trace of an access from the one that its hook took, or null if the accessing
   * method had returned by then. A hook after a loop or in a handler stands on another line of that
   * method, so only its callers are those of the access.
   */
  static StackTraceElement[] at(Site site, StackTraceElement[] ofHook) {
    if (AccessShape.has(site.shape(), AccessShape.BY_WRAPPER)) {
      return fromProgram(ofHook);
    }
    StackTraceElement[] chain = site.complete(ofHook);
    StackTraceElement frame = site.frame();
    int i = indexOf(chain, frame);
    if (i < 0) {
      return null;
    }
    return chain[i].getLineNumber() == frame.getLineNumber() ? chain : from(chain, frame);
  }

  /**
   * A call chain as it was when its thread stood at {@code frame}: from the innermost call of the
   * frame's method on; the frame alone where that method has ended.
   */
  static StackTraceElement[] from(StackTraceElement[] now, StackTraceElement frame) {
    int i = indexOf(now, frame);
    if (i < 0) {
      return new StackTraceElement[] {frame};
    }
    StackTraceElement[] then = new StackTraceElement[now.length - i];
    System.arraycopy(now, i, then, 0, then.length);
    then[0] = frame;
    return then;
  }

  /**
   * The innermost call of a frame's method in a call chain, by its index; -1 where there is none.
   */
  static int indexOf(StackTraceElement[] chain, StackTraceElement frame) {
    for (int i = 0; i < chain.length; i++) {
      if (chain[i].getClassName().equals(frame.getClassName())
          && chain[i].getMethodName().equals(frame.getMethodName())) {
        return i;
      }
    }
    return -1;
  }

  /** The locks that a thread holds, outermost first, as reports name them. */
  public static String[] locks(ThreadState t) {
    LocksHeld held = t.locks;
    if (held.size() == 0) {
      return NO_LOCKS;
    }
    String[] names = new String[held.size()];
    for (int i = 0; i < names.length; i++) {
      names[i] = withoutView(held.lock(i).name());
      if (held.isShared(i)) {
        names[i] += " (shared)";
      }
    }
    return names;
  }

  /**
   * Both views of a read-write lock have the name of the one that was taken first. That name itself
   * cannot change, because it is part of the ids of deadlocks.
   */
  private static String withoutView(String lock) {
    return lock.replace("ReadWriteLock$ReadLock@", "ReadWriteLock@")
        .replace("ReadWriteLock$WriteLock@", "ReadWriteLock@");
  }

  /** How many call chains were taken for histories. */
  public static long taken() {
    return taken;
  }

  /** How many were wanted, but a thread had no time left for them. */
  public static long skipped() {
    return skipped;
  }

  /** Returns a stack trace from the program's call into the JDK on, or null if it has none. */
  private static StackTraceElement[] fromProgram(StackTraceElement[] chain) {
    for (int i = 0; i < chain.length; i++) {
      String module = chain[i].getModuleName();
      if (module == null || !(module.startsWith("java.") || module.startsWith("jdk."))) {
        return Arrays.copyOfRange(chain, i, chain.length);
      }
    }
    return null;
  }
}
