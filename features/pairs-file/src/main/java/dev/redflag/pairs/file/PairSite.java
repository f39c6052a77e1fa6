package dev.redflag.pairs.file;

import dev.redflag.runtime.site.SiteName;
import java.util.Collections;
import java.util.Set;

/**
 * An access that may race with another.
 *
 * @param name where it is, in full
 * @param mainOnly whether no thread but the main one can run it
 * @param locks names of the locks that are held there; empty unless names of locks are trusted
 * @param objects the objects that it may access
 */
public record PairSite(SiteName name, boolean mainOnly, Set<String> locks, ObjectSet objects) {
  /** What decides of a site which others of its variable it may race with. */
  record Kind(boolean isWrite, boolean mainOnly, Set<String> locks, ObjectSet objects) {
    boolean mayRaceWith(Kind other) {
      return (isWrite || other.isWrite)
          && !(mainOnly && other.mainOnly)
          && objects.intersects(other.objects)
          && Collections.disjoint(locks, other.locks);
    }
  }

  /** Creates a site that may access every object of its variable. */
  public PairSite(SiteName name, boolean mainOnly, Set<String> locks) {
    this(name, mainOnly, locks, ObjectSet.ANY);
  }

  /** One of which no locks are known. */
  public PairSite(SiteName name, boolean mainOnly) {
    this(name, mainOnly, Set.of());
  }

  /** Returns this site with another set of objects. */
  public PairSite withObjects(ObjectSet accessed) {
    return new PairSite(name, mainOnly, locks, accessed);
  }

  /** Returns this site without the names of its locks. */
  public PairSite withoutLocks() {
    return new PairSite(name, mainOnly, Set.of(), objects);
  }

  /** Whether it writes. */
  public boolean isWrite() {
    return name.kind() == SiteName.Kind.WRITE;
  }

  Kind kind() {
    return new Kind(isWrite(), mainOnly, locks, objects);
  }

  /** Whether it may race with another of the same variable, which may be itself. */
  public boolean mayRaceWith(PairSite other) {
    return kind().mayRaceWith(other.kind());
  }
}
