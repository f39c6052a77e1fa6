package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.explore.runtime.model.Wait;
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
 * initializes that class, a superclass, or a superinterface that declares a default method. The JVM
 * claims a class before it initializes these, so a waiting thread holds the locks of the
 * subclasses. Guarded by the scheduler's lock.
 *
 * <p>A <em>chain</em> lists the types that one use may initialize, the last one first. Each name is
 * followed by a semicolon, and that of a superinterface is preceded by {@link #INTERFACE}.
 */
public final class Initializers {
  /** Marks a superinterface in a chain. */
  public static final String INTERFACE = "+";

  private static final Map<String, Claim> CLAIMS = new HashMap<>();

  /** The classes that were used, and so initialized, during the initializer of a supertype. */
  private static final Set<String> INITIALIZED = new HashSet<>();

  /** Read without the lock. */
  private static volatile boolean anyRunning;

  /** The chain of the latest use of a class. Written by the thread that has the turn. */
  private static String lastUse = "";

  /**
   * The initialization lock of one class.
   *
   * @param until the class whose initializer the owner runs or awaits
   * @param chain the use that has led to the claim, or an empty one if it is not known
   */
  public record Claim(String name, ProgramThread owner, String until, String chain)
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

  /** Returns true if a thread holds the lock of any class. */
  static boolean isRunBy(ProgramThread thread) {
    for (Claim claim : CLAIMS.values()) {
      if (claim.owner == thread) {
        return true;
      }
    }
    return false;
  }

  /** Returns true if a chain names a type other than as its first one. */
  public static boolean hasSupertype(String chain, String name) {
    return chain.contains(';' + name + ';') || chain.contains(INTERFACE + name + ';');
  }

  /** Returns the lock for which the user of a class must wait, and claims the subclasses. */
  public static @Nullable Claim use(ProgramThread me, String chain) {
    List<String> entries = namesIn(chain);
    int end = 0; // The JVM ascends to the first class that needs no initialization by this use.
    while (end < entries.size()
        && !CLAIMS.containsKey(entries.get(end))
        && !INITIALIZED.contains(entries.get(end))) {
      end++;
    }
    boolean nested = end < entries.size();
    for (int i = Math.min(end, entries.size() - 1); i >= 0; i--) {
      Claim claim = CLAIMS.get(nameOf(entries.get(i)));
      if (claim != null && claim.owner != me && claim.owner.controlled) {
        if (!claim.chain.isEmpty()) {
          claim(me, classesIn(entries.subList(0, i)), claim.name, chain);
        }
        return claim;
      }
      nested |= claim != null;
    }
    if (nested) {
      INITIALIZED.addAll(classesIn(entries.subList(0, end)));
    }
    return null;
  }

  /** Claims a type whose initializer begins, and the subclasses whose use has caused that. */
  public static void begin(ProgramThread me, String name) {
    List<String> entries = namesIn(lastUse);
    int position = Math.max(entries.indexOf(name), entries.lastIndexOf(INTERFACE + name));
    Claim earlier = CLAIMS.get(name);
    String inherited = (earlier != null && earlier.owner == me) ? earlier.chain : "";
    List<String> names = classesIn(entries.subList(0, Math.max(0, position)));
    names.add(name);
    claim(me, names, name, position < 0 ? inherited : lastUse);
  }

  /**
   * Releases the claims that a thread has held while it ran or awaited the initializer of a class.
   */
  public static void release(ProgramThread me, String name) {
    Claim ended = CLAIMS.get(name);
    if (ended != null && ended.owner == me) {
      lastUse = ended.chain; // The JVM goes on with the next type of that use.
      INITIALIZED.add(name);
    }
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

  private static void claim(ProgramThread me, List<String> names, String until, String chain) {
    for (String name : names) {
      CLAIMS.put(name, new Claim(name, me, until, chain));
      anyRunning = true;
    }
  }

  private static String nameOf(String entry) {
    return entry.startsWith(INTERFACE) ? entry.substring(INTERFACE.length()) : entry;
  }

  private static List<String> classesIn(List<String> entries) {
    List<String> classes = new ArrayList<>();
    for (String entry : entries) {
      if (!entry.startsWith(INTERFACE)) {
        classes.add(entry);
      }
    }
    return classes;
  }

  private static List<String> namesIn(String chain) {
    List<String> names = new ArrayList<>();
    for (int from = 0, to; (to = chain.indexOf(';', from)) >= 0; from = to + 1) {
      names.add(chain.substring(from, to));
    }
    return names;
  }
}
