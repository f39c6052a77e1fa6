package dev.redflag.runtime.mode.fast;

import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;

/**
 * Requests re-arming when a rarely executed site writes a field whose other sites have retired. A
 * race needs both of its ends, and a late write that races with hot reads is a common case.
 *
 * <p>Fields are identified by a hash of their name and type, because instructions may name one
 * field through different classes. A collision only re-arms more than necessary.
 */
@NullMarked
public final class ColdWrites {
  /** For each hash, the gates with a retired site of such a field. */
  private static final long[] GATES = new long[1 << 13];

  /** Guarded by this class's monitor. */
  private static long requested;

  private ColdWrites() {}

  private static int hash(Site site) {
    int hash = site.field().hashCode() * 31 + site.descriptor().hashCode();
    return (hash ^ (hash >>> 13)) & (GATES.length - 1);
  }

  private static boolean isField(Site site) {
    return site.field() != null && site.descriptor() != null;
  }

  static synchronized void noteRetired(Site site, Gate gate) {
    if (isField(site)) {
      GATES[hash(site)] |= gate.bit;
    }
  }

  /**
   * Spends credit for a write to a field. A thread's first write at a site that has never retired
   * requests re-arming.
   *
   * @return whether the write is checked
   */
  @DontInline
  public static boolean admit(int site) {
    int check = Retirement.spend(site);
    if (check == 1 && !Retirement.hasRetired(site)) {
      try {
        request(site);
      } catch (Throwable error) {
        Faults.caught(error);
      }
    }
    return check != 0;
  }

  private static synchronized void request(int number) {
    Site site = Sites.site(number);
    // A constructor writes to a new object, which the hot sites have not seen.
    if (site != null && isField(site) && !site.method().equals("<init>")) {
      requested |= GATES[hash(site)];
    }
  }

  /** Returns the set of gates that were requested since the last call. */
  public static synchronized long takeRequests() {
    long gates = requested;
    requested = 0;
    return gates;
  }
}
