package dev.redflag.runtime.mode.explore.schedule;

import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.SchedulerLock;
import dev.redflag.runtime.mode.explore.model.Wait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The initialization locks of JLS 12.4.2. A thread that uses a class waits while another one
 * initializes that class or a superclass. The JVM claims a class before it initializes the
 * superclass, so a waiting thread holds the locks of the subclasses. Guarded by the scheduler's
 * lock.
 *
 * <p>A <em>chain</em> lists a class and its superclasses, each followed by a semicolon.
 */
public final class Initializers {
  private static final Map<String, Claim> CLAIMS = new HashMap<>();

  /** The classes that were used, and so initialized, during the initializer of a superclass. */
  private static final Set<String> INITIALIZED = new HashSet<>();

  /** Read without the lock. */
  private static volatile boolean anyRunning;

  /** The chain of the latest use of a class. Written by the thread that has the turn. */
  private static String lastUse = "";

  /**
   * The initialization lock of one class.
   *
   * @param until the class whose initializer the owner runs or awaits
   * @param exact whether the subclasses that the owner has claimed are known
   */
  public record Claim(String name, ProgramThread owner, String until, boolean exact)
      implements Wait.Resource {
    @Override
    @SuppressWarnings("ReferenceEquality") // A later claim of the same class is another resource.
    public boolean isAvailable() {
      return CLAIMS.get(name) != this || !owner.controlled;
    }

    @Override
    public String description() {
      return "the initialization of " + name;
    }
  }

  private Initializers() {}

  /** Notes the use of a class, and returns false if it cannot block. This needs no lock. */
  public static boolean mayBlock(String chain) {
    lastUse = chain;
    return anyRunning;
  }

  /** Returns true if another thread is inside an initializer. This takes the lock. */
  static boolean isAnyRunningBesides(ProgramThread thread) {
    SchedulerLock.lock();
    try {
      for (Claim claim : CLAIMS.values()) {
        if (claim.owner != thread && claim.owner.controlled) {
          return true;
        }
      }
      return false;
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Returns the lock for which the user of a class must wait, and claims the subclasses. */
  public static @Nullable Claim use(ProgramThread me, String chain) {
    List<String> below = new ArrayList<>();
    for (String name : namesIn(chain)) {
      Claim claim = CLAIMS.get(name);
      if (claim != null && claim.owner != me && claim.owner.controlled) {
        if (claim.exact) {
          claim(me, below, name, true);
        }
        return claim;
      } else if (claim != null || INITIALIZED.contains(name)) {
        INITIALIZED.addAll(below);
        return null;
      }
      below.add(name);
    }
    return null;
  }

  /** Claims a class whose initializer begins, and the subclasses whose use has caused that. */
  public static void begin(ProgramThread me, String name) {
    List<String> names = namesIn(lastUse);
    int position = names.indexOf(name);
    Claim earlier = CLAIMS.get(name);
    boolean exact = position >= 0 || (earlier != null && earlier.owner == me);
    claim(me, position < 0 ? List.of(name) : names.subList(0, position + 1), name, exact);
  }

  /**
   * Releases the claims that a thread has held while it ran or awaited the initializer of a class.
   */
  public static void release(ProgramThread me, String name) {
    for (Iterator<Claim> claims = CLAIMS.values().iterator(); claims.hasNext(); ) {
      Claim claim = claims.next();
      if ((claim.owner == me && claim.until.equals(name)) || !claim.owner.controlled) {
        claims.remove();
      }
    }
    anyRunning = !CLAIMS.isEmpty();
    if (!anyRunning) {
      INITIALIZED.clear();
    }
  }

  private static void claim(ProgramThread me, List<String> names, String until, boolean exact) {
    for (String name : names) {
      INITIALIZED.remove(name);
      CLAIMS.put(name, new Claim(name, me, until, exact));
      anyRunning = true;
    }
  }

  private static List<String> namesIn(String chain) {
    List<String> names = new ArrayList<>();
    for (int from = 0, to; (to = chain.indexOf(';', from)) >= 0; from = to + 1) {
      names.add(chain.substring(from, to));
    }
    return names;
  }
}
