package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Describes the schedule in which two accesses race. */
@NullMarked
final class RaceWitness {
  /** How many sections after the earlier access are searched for the one that was overtaken. */
  private static final int SEARCHED = 32;

  private RaceWitness() {}

  /** The caller holds the window's lock. */
  static String[] describe(
      SectionWindow window,
      VectorClock schedule,
      PastAccess earlier,
      Timeline current,
      boolean write,
      int site,
      SiteTable sites) {
    String first =
        "Thread \""
            + earlier.span.thread.name
            + "\" runs and pauses before its "
            + kind(earlier.kind.write)
            + sites.at(Epoch.site(earlier.word))
            + ".";
    String second =
        "Thread \""
            + current.name
            + "\" reaches its "
            + kind(write)
            + sites.at(site)
            + ". Both accesses are now ready to run.";
    List<Section> sections = earlier.span.thread.sections;
    int from = Math.max(0, earlier.span.thread.lastSectionAt(earlier.index));
    for (int i = from; i < Math.min(sections.size(), from + SEARCHED); i++) {
      Section skipped = sections.get(i);
      Section taken =
          skipped.acquired > earlier.index ? window.successorIn(skipped, schedule) : null;
      if (taken != null) {
        String overtaking =
            "Thread \""
                + taken.owner.name
                + "\" takes "
                + skipped.lock.sync.name()
                + sites.at(taken.site)
                + ". In the observed run, \""
                + earlier.span.thread.name
                + "\" took it first"
                + sites.at(skipped.site)
                + ", but nothing depends on that.";
        return new String[] {first, overtaking, second};
      }
    }
    return new String[] {
      first, "The other threads run only as far as the two accesses depend on them.", second
    };
  }

  private static String kind(boolean write) {
    return write ? "write" : "read";
  }
}
