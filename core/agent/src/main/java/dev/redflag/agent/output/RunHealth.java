package dev.redflag.agent.output;

import dev.redflag.agent.options.MisspeltOptions;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Notice.Kind;
import dev.redflag.detectors.ProductionNames;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.site.Site;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the reasons why a run of this JVM without findings may not mean that it is clean. */
@NullMarked
final class RunHealth {
  /** The newest JDK that the project's tests run on. */
  static final int NEWEST_TESTED_JDK = 25;

  private RunHealth() {}

  /** Returns the notices that were added so far, and those that follow from the JVM's state. */
  static List<Notice> notices(Options options, Coverage coverage) {
    List<Notice> notices = new ArrayList<>(RunNotices.all());
    notices.addAll(ofJdk(Runtime.version().feature()));
    MisspeltOptions.among(System.getProperties().stringPropertyNames(), System.getenv().keySet())
        .forEach(sentence -> notices.add(new Notice(Kind.WARNING, sentence)));
    if (checksClasses(options) && coverage.checkedClasses() == 0) {
      notices.add(
          new Notice(
              Kind.NOTHING_CHECKED, "no class was checked. " + whyNoClass(options, coverage)));
    }
    for (Coverage.Untouched untouched : coverage.untouched()) {
      if (untouched.failed()) {
        notices.add(
            new Notice(
                Kind.INCOMPLETE,
                "an internal error left "
                    + untouched.className()
                    + " unchecked ("
                    + untouched.reason()
                    + "). Please report this as a bug."));
        break; // the JSON report lists all of them
      }
    }
    if (ShadowRoom.isNoted()) {
      notices.add(new Notice(Kind.INCOMPLETE, CoverageReport.lackOfRoom() + "."));
    }
    if (Faults.isOrderLost()) {
      notices.add(
          new Notice(
              Kind.INCOMPLETE,
              "ran out of memory while tracking synchronization, and reported no races after that."
                  + " Give the JVM a larger -Xmx."));
    }
    Site unreported = Races.unreportedSite();
    if (unreported != null) {
      notices.add(
          new Notice(
              Kind.INCOMPLETE,
              "a race at "
                  + unreported.frame()
                  + " could not be reported, because its thread was about to overflow its stack."));
    }
    if (Faults.count() > 0) {
      notices.add(
          new Notice(
              Kind.INCOMPLETE,
              "an internal error occurred, so races may have been missed ("
                  + Faults.describeFirst()
                  + "; "
                  + Faults.count()
                  + " in all). Run with the option verbose for its"
                  + " stack trace, and please report it as a bug."));
    }
    return notices;
  }

  static List<Notice> ofJdk(int feature) {
    return feature <= NEWEST_TESTED_JDK
        ? List.of()
        : List.of(
            new Notice(
                Kind.WARNING,
                "JDK "
                    + feature
                    + " is newer than any that this version was tested with (17 to "
                    + NEWEST_TESTED_JDK
                    + "). Findings may be missing or wrong."));
  }

  /** Detectors that watch single sites report for themselves whether they checked anything. */
  private static boolean checksClasses(Options options) {
    return options.chase() == null
        && options.collide() == null
        && !options.detector().equals(ProductionNames.CAPER)
        && options.pair() == null
        && !options.includes().equals("none");
  }

  private static String whyNoClass(Options options, Coverage coverage) {
    if (!coverage.untouched().isEmpty()) {
      Coverage.Untouched first = coverage.untouched().get(0);
      return first.className() + " was left out because " + first.reason() + ".";
    }
    if (!options.includes().isEmpty() || !options.excludes().isEmpty()) {
      return "The options includes and excludes select none of the classes that were loaded.";
    }
    if (options.onlyProject()) {
      return "The option only-project found no class of the project. The option project-code names its jars.";
    }
    return "The JVM loaded only classes of the JDK and of test frameworks.";
  }
}
