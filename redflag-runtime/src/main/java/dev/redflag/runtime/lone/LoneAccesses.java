package dev.redflag.runtime.lone;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.Activity;
import dev.redflag.runtime.thread.Skipped;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Tells the slow paths of the hooks which accesses a {@link LoneThread} skips. Each question also
 * counts as a sign that the thread runs.
 */
public final class LoneAccesses {
  /** Until a class of the project is seen, any jar may hold the code that the user cares about. */
  private static boolean projectIsKnown;

  private LoneAccesses() {}

  /** Notes that a class was loaded from a directory or jar of the project. */
  public static void noteProjectClass() {
    projectIsKnown = true;
  }

  /** Returns true once the project's classes can be distinguished from its dependencies. */
  public static boolean isProjectKnown() {
    return projectIsKnown;
  }

  /**
   * Returns true if an access to an array or a JDK object is skipped. An object without an identity
   * hash has no shadow.
   */
  @ForceInline
  public static boolean trySkip(ThreadState t, Object object, int site) {
    return isSkipping(t)
        && (t.ignoresHistory() || Memory.seemsUnhashed(object))
        && tryCount(t, site);
  }

  /**
   * Returns true if the current thread skips everything, and an array or JDK object has no history
   * that matters. This is the form for inlined checks, which count nothing.
   */
  @ForceInline
  public static boolean skips(Object object) {
    return LoneThread.isCurrent() && (LoneThread.skipsAllObjects() || Memory.seemsUnhashed(object));
  }

  /** Returns true if an access is skipped, given the shadow words of its location. */
  @ForceInline
  public static boolean trySkip(ThreadState t, long written, long read, int site) {
    return isSkipping(t) && (written | read) == 0 && tryCount(t, site);
  }

  /** Notes that the thread takes a slow path, and returns true if it skips anything. */
  @ForceInline
  public static boolean isSkipping(ThreadState t) {
    Activity activity = t.activity;
    if (--activity.untilReview < 0) {
      LoneThread.review(t);
    }
    return activity.skipped != Skipped.NOTHING;
  }

  /**
   * Returns true, and counts the access, if a thread that {@link #isSkipping} skips this site. The
   * caller has found that the location has no history.
   */
  @ForceInline
  public static boolean tryCount(ThreadState t, int site) {
    Activity activity = t.activity;
    if (activity.skipped != Skipped.EVERYTHING && !isInDependency(site)) {
      return false;
    }
    activity.skippedAccesses++;
    return true;
  }

  @DontInline
  private static boolean isInDependency(int number) {
    Site site = Sites.site(number);
    ClassRecord owner = site == null ? null : site.owner();
    return owner != null && owner.dependency && projectIsKnown;
  }
}
