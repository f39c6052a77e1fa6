package dev.redflag.production.runtime.datacollider;

import dev.redflag.production.runtime.sampling.ArmedSite;
import dev.redflag.production.runtime.sampling.Chance;
import dev.redflag.production.runtime.sampling.Clock;
import dev.redflag.production.runtime.sampling.Place;
import dev.redflag.production.runtime.sampling.RetiredSites;
import dev.redflag.runtime.memory.Memory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides where threads pause, from the near misses of the watched sites. A near miss is a
 * conflicting access by another thread a moment earlier, and makes a pause due at both sites.
 *
 * <p>A site is watched for a number of executions, its <em>credit</em>. A <em>fading</em> site then
 * retires for good, before the JIT compiler optimizes its method. A <em>lasting</em> site keeps its
 * hook, and gets new credit several times a second.
 */
@NullMarked
public final class NearMisses {

  /** The state of a site that has credit. */
  static final byte WATCHING = 3;

  /** The credit of a new site. HotSpot optimizes a method after 5,000 calls at the earliest. */
  public static final int CREDIT = 1_000;

  /** The credit that the first near miss of a site adds. */
  public static final int EXTRA_CREDIT = 3_000;

  public static final int MAX_PAUSES = 8;

  private static final long WINDOW_NANOS = 100_000_000;

  /** One thread may spend the whole credit of a lasting site, so its window spans several. */
  private static final long LASTING_WINDOW_NANOS = 1_000_000_000;

  /**
   * Giving an object its identity hash is the most expensive step. After this many executions, a
   * site does so only once in {@link #HASHING_INTERVAL}.
   */
  private static final int ALWAYS_HASHING = 128;

  private static final int HASHING_INTERVAL = 8;

  /** The number of pauses that can be saved up. */
  private static final int BURST = 200;

  private final Clock clock;
  private final byte[] states;
  private final RecentAccesses recent = new RecentAccesses();

  /** By number. Written under this object's monitor, which also guards the two collections. */
  private volatile @Nullable WatchedSite[] sites = new WatchedSite[64];

  private final Set<WatchedSite> lasting = new HashSet<>();
  private Set<String> undersampled = new HashSet<>();

  /** The other fields are used without synchronization, like those of a {@link WatchedSite}. */
  private Chance chance = new Chance(0, 0);

  private long interval;

  /** The time up to which the pauses that the rate allows have been used. */
  private long usedUntil;

  /** When the lasting sites that have had all their pauses last got one more. */
  private long lastRepeat;

  private long watched;
  private long found;

  NearMisses(Clock clock, byte[] states) {
    this.clock = clock;
    this.states = states;
  }

  /**
   * Begins a run that pauses {@code rate} times a second, with the pauses of {@code savedNanos}
   * saved.
   */
  public synchronized void begin(double rate, long savedNanos, long seed) {
    chance = new Chance(seed, 5);
    interval = (long) (1e9 / Math.max(rate, 1e-3));
    usedUntil = clock.nanos() - Math.max(interval, savedNanos);
    lastRepeat = clock.nanos();
    watched = 0;
    found = 0;
  }

  /** Retires all sites. */
  synchronized void end() {
    for (WatchedSite site : sites) {
      if (site != null) {
        retire(site.number);
      }
    }
  }

  /**
   * Gives a site its first credit, also if it had retired. A pause stays due, because a site that
   * runs once per class loader can take it only in the next copy of its class.
   */
  synchronized void watch(ArmedSite access, int number, boolean fades) {
    @Nullable WatchedSite[] all = number < sites.length ? sites : Arrays.copyOf(sites, 2 * number);
    WatchedSite site = new WatchedSite(access, number, fades);
    WatchedSite previous = all[number];
    site.due = previous != null && previous.due;
    if (!fades) {
      lasting.remove(previous);
      lasting.add(site);
    }
    all[number] = site;
    sites = all;
    RetiredSites.RETIRED[number] = false;
    grant(site, CREDIT);
  }

  private void grant(WatchedSite site, int credit) {
    site.credit = credit;
    site.executions = 0;
    states[site.number] = WATCHING;
  }

  /** Turns the hook of a site off. */
  public synchronized void retire(int number) {
    states[number] = 0;
    RetiredSites.RETIRED[number] = true;
    WatchedSite site = site(number);
    if (site != null && !site.fades) {
      lasting.remove(site);
    } else if (site != null && site.due && site.pauses == 0) {
      undersampled.add(site.className());
    }
  }

  @Nullable WatchedSite site(int number) {
    @Nullable WatchedSite[] all = sites;
    return number < all.length ? all[number] : null;
  }

  /** Shares a number of executions among the lasting sites that have spent their credit. */
  public synchronized void renewCredit(long executions) {
    long now = clock.nanos();
    boolean repeats = now - lastRepeat >= BURST * interval;
    lastRepeat = repeats ? now : lastRepeat;
    List<WatchedSite> spent = new ArrayList<>();
    for (WatchedSite site : lasting) {
      if (repeats && site.pauses >= MAX_PAUSES) {
        site.pauses = MAX_PAUSES - 1;
        site.suspected = false;
      }
      site.due |= site.suspected && site.pauses < MAX_PAUSES;
      if (states[site.number] != WATCHING) {
        spent.add(site);
      }
    }
    for (WatchedSite site : spent) {
      grant(site, (int) Math.min(10 * CREDIT, 1 + executions / spent.size()));
    }
  }

  /** Returns the classes with a site that has retired before its near miss could be tested. */
  public synchronized Set<String> takeUndersampled() {
    Set<String> taken = undersampled;
    undersampled = new HashSet<>();
    return taken;
  }

  /** Returns the classes whose lasting hooks ran most often since the last call. */
  public synchronized Set<String> takeBusiest() {
    int most = 1;
    for (WatchedSite site : lasting) {
      most = Math.max(most, site.passes);
    }
    Set<String> classes = new HashSet<>();
    for (WatchedSite site : lasting) {
      if (site.passes > most / 4) {
        classes.add(site.className());
      }
      site.passes = 0;
    }
    return classes;
  }

  /**
   * Lets the lasting call sites of some classes pause, because one of their collections has failed.
   */
  public synchronized void suspectCallsIn(Set<String> classes) {
    for (WatchedSite site : lasting) {
      if (site.isCallIn(classes)) {
        site.suspected = true;
        site.pauses = 0;
      }
    }
  }

  /**
   * Watches the faded call sites of some classes again, because one of their collections has
   * failed. That needs no retransformation, but reaches only code that is not optimized.
   */
  public synchronized void reviveCallsIn(Set<String> classes) {
    for (WatchedSite site : sites) {
      if (site != null && site.fades && site.pauses < MAX_PAUSES && site.isCallIn(classes)) {
        site.due = true;
        RetiredSites.RETIRED[site.number] = false;
        grant(site, CREDIT);
      }
    }
  }

  /** Retires the lasting sites of some classes. */
  public synchronized void retireIn(Set<String> classes) {
    for (WatchedSite site : new ArrayList<>(lasting)) {
      if (classes.contains(site.className())) {
        retire(site.number);
      }
    }
  }

  /** Returns about how many executions were watched in this run. */
  public long watched() {
    return watched;
  }

  /** Returns about how many near misses this run had. */
  public long found() {
    return found;
  }

  /** Spends credit on an access, and returns true if the thread should pause before it. */
  boolean onAccess(WatchedSite site, @Nullable Object base, int index) {
    if (states[site.number] != WATCHING) {
      return false;
    }
    watched++;
    boolean canRace = base != null;
    if (base != null) {
      if (!site.access.isCall(index)) {
        String field = site.access.site.field();
        record(site, base, field == null ? index : field.hashCode(), site.access.write);
      } else {
        Place place = site.access.place(base, index);
        canRace = place != null;
        if (place != null) {
          record(site, place.holder, -1, place.mayBeWritten(false));
        }
      }
    }
    if (++site.executions >= site.credit) {
      states[site.number] = 0;
      if (site.fades) {
        retire(site.number);
      }
    }
    return canRace && site.due && mayPause(site);
  }

  private void record(WatchedSite site, Object holder, int member, boolean write) {
    if (site.executions >= ALWAYS_HASHING
        && site.executions % HASHING_INTERVAL != 0
        && (Memory.peekHash(holder) & Integer.MAX_VALUE) == 0) {
      return;
    }
    long window = site.fades ? WINDOW_NANOS : LASTING_WINDOW_NANOS;
    WatchedSite other =
        site(recent.record(holder, member, write, site.number, clock.nanos(), window));
    if (other != null) {
      found++;
      noteNearMiss(site, other);
      noteNearMiss(other, site);
    }
  }

  private static void noteNearMiss(WatchedSite site, WatchedSite other) {
    site.credit += site.partner == 0 ? EXTRA_CREDIT : 0;
    site.partner = other.number;
    site.due = site.pauses < MAX_PAUSES;
  }

  /**
   * A site that has paused before is less likely to pause again, and leaves as many saved pauses to
   * the sites that have not.
   */
  private boolean mayPause(WatchedSite site) {
    if (clock.nanos() - usedUntil < (1 + site.pauses) * interval) {
      return false;
    }
    site.due = chance.next() * (1 + site.pauses) < 1;
    return site.due;
  }

  /** Counts a pause at a site against the rate. */
  void onPause(WatchedSite site) {
    site.due = false;
    site.pauses++;
    usedUntil = Math.max(usedUntil, clock.nanos() - BURST * interval) + interval;
  }

  /** Takes back a pause that the budget does not cover, and drops the saved ones. */
  void onRefusal(WatchedSite site) {
    site.due = true;
    site.pauses--;
    usedUntil = clock.nanos();
  }

  /**
   * Lets the other site of a near miss see a paused thread, although it has faded. That works as
   * long as its method is not optimized.
   */
  void setVisible(int number, boolean visible) {
    WatchedSite site = site(number);
    if (site != null && site.fades && states[number] != WATCHING) {
      RetiredSites.RETIRED[number] = !visible;
    }
  }
}
