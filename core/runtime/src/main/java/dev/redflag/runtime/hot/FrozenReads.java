package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.FrozenWord;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.thread.HotState;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.ref.Reference;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.Nullable;

/**
 * Rule 4: a location that several threads keep reading gets a ticket in its read word. Each thread
 * then records its reads at that index of its own plane. The location's read vector is its earlier
 * readers together with these entries, so a writer's verdict is exact. The write ends the freeze.
 */
public final class FrozenReads {
  /** The most locations that are frozen at a time; a power of two. */
  static final int TICKETS = 1 << 14;

  /** The tickets that one attempt to freeze examines. */
  private static final int PROBES = 4;

  /**
   * A ticket is reused only after the object with its words has died, so no thread can still record
   * a read of that object. Changed under {@link FrozenPlanes#LOCK}.
   */
  private static @Nullable Ticket[] tickets = {};

  private static int cursor;

  private static final class Ticket extends IdentityEntry {
    /** The site that froze the location. */
    final int site;

    Ticket(Object base, int site) {
      super(base, 0);
      this.site = site;
    }
  }

  private FrozenReads() {}

  /**
   * Records a read of a frozen location at a hot site.
   *
   * @return false if the exact rules must record the read
   */
  @ForceInline
  public static boolean tryRecord(ThreadState t, Object base, long w, long r, int site) {
    long[] plane = t.frozenReads;
    int ticket = FrozenWord.ticket(r);
    if (ticket >= plane.length || w == Epoch.LOCKED) {
      return false;
    }
    long last = plane[ticket]; // That read was ordered after the write, so this one is too.
    if ((last == Epoch.NONE && !t.knows(w)) || t.isPresent(last) || !Passes.trySkipTrace(t, site)) {
      return false;
    }
    t.epochUsed = true;
    store(t, base, ticket, site);
    HotCounts.FROZEN_READS.add();
    return true;
  }

  /**
   * Follows a read of a read-shared location that the exact rules have recorded without a race. It
   * may freeze the location, or enter the read in the thread's plane so that repetitions are
   * inlined.
   */
  @ForceInline
  public static void onSharedRead(ThreadState t, Object base, long readOffset, long r, int site) {
    HotState state = t.hot;
    if (FrozenWord.isFrozen(r)) {
      enter(t, base, FrozenWord.ticket(r), site);
    } else if (HotSites.ON && --state.readsUntilFreeze <= 0) {
      // The period varies, because a fixed one could miss a location forever.
      state.readsUntilFreeze = 1 + ((site + (int) t.epoch) & (2 * HotSites.LIMITS.period() - 2));
      freeze(base, readOffset, site);
    }
  }

  @DontInline
  private static void enter(ThreadState t, Object base, int ticket, int site) {
    boolean hasRoom = ticket < t.frozenReads.length || FrozenPlanes.tryExtend(t, ticket);
    if (hasRoom && !t.isPresent(t.frozenReads[ticket])) {
      store(t, base, ticket, site);
    }
  }

  @ForceInline
  private static void store(ThreadState t, Object base, int ticket, int site) {
    try {
      t.frozenReads[ticket] = Epoch.at(t.epoch, site);
    } finally {
      Reference.reachabilityFence(base); // Until then, the ticket cannot pass to another location.
    }
  }

  @DontInline
  private static void freeze(Object base, long readOffset, int site) {
    int ticket = HotSites.mayFreeze(site) ? takeTicket(base, site) : -1;
    long r = Memory.U.getLongVolatile(base, readOffset);
    if (ticket >= 0
        && Epoch.isShared(r)
        && !FrozenWord.isFrozen(r)
        && Memory.U.compareAndSetLong(base, readOffset, r, FrozenWord.of(ticket))) {
      HotCounts.FROZEN.add();
    }
  }

  /** Returns a ticket with no reads, or -1 if none is free. */
  private static int takeTicket(Object base, int site) {
    FrozenPlanes.LOCK.lock();
    try {
      if (tickets.length == 0) {
        tickets = new Ticket[TICKETS];
      }
      for (int i = 0; i < PROBES; i++) {
        int ticket = cursor++ & (TICKETS - 1);
        Ticket holder = tickets[ticket];
        if (holder == null || holder.refersTo(null)) {
          FrozenPlanes.clear(ticket);
          tickets[ticket] = new Ticket(base, site);
          return ticket;
        }
      }
      return -1;
    } finally {
      FrozenPlanes.LOCK.held = 0;
    }
  }

  /**
   * Returns the reads that the planes hold of a frozen location, which the caller has locked. Some
   * may be empty.
   */
  public static long[] readsOf(long r) {
    Memory.awaitPlainStores();
    return FrozenPlanes.entries(FrozenWord.ticket(r));
  }

  /** Notes that a frozen location is written. */
  public static void onWrite(long r) {
    Ticket holder = tickets[FrozenWord.ticket(r)]; // The read word has published it.
    if (holder != null) {
      HotSites.stopFreezing(holder.site);
    }
    HotCounts.THAWED.add();
  }
}
