package dev.redflag.agent.output;

import dev.redflag.analysis.run.Notice;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects the notices of this JVM's run. They become part of its report, so that the launcher and
 * the build plugins can print them and choose the exit status. Safe for use by several threads.
 */
@NullMarked
public final class RunNotices {
  private static final int LIMIT = 200;

  /** Guarded by itself. */
  private static final Set<Notice> NOTICES = new LinkedHashSet<>();

  private RunNotices() {}

  /**
   * Adds a notice, unless an equal one was added before.
   *
   * @param text one or more complete sentences that name the cause and the remedy
   */
  public static void add(Notice.Kind kind, String text) {
    synchronized (NOTICES) {
      if (NOTICES.size() < LIMIT || kind != Notice.Kind.WARNING) {
        NOTICES.add(new Notice(kind, text));
      }
    }
  }

  /** Returns the notices so far, oldest first. */
  public static List<Notice> all() {
    synchronized (NOTICES) {
      return List.copyOf(NOTICES);
    }
  }

  /** Removes all notices, because a new run begins in this JVM. */
  public static void clear() {
    synchronized (NOTICES) {
      NOTICES.clear();
    }
  }

  /** Adds the reason why nothing was checked, if there is one. */
  public static void nothingChecked(@Nullable String sentence) {
    if (sentence != null) {
      add(Notice.Kind.NOTHING_CHECKED, sentence);
    }
  }
}
