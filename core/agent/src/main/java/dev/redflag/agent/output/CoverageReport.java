package dev.redflag.agent.output;

import dev.redflag.analysis.finding.NormalizedNames;
import dev.redflag.analysis.run.Coverage.Unmodelled;
import dev.redflag.analysis.run.Coverage.Untouched;
import dev.redflag.analysis.run.FastCoverage;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.suppress.Suppression;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.happensbefore.HiddenState;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.runtime.race.DroppedChecks;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.site.UnmodelledCalls;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.text.Plural;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** What a run looked at and what it could not, for its report. */
public final class CoverageReport {
  /** Hidden classes that are listed; more are counted in a last line. */
  private static final int HIDDEN = 100;

  private static volatile Supplier<FastCoverage> fastMode;
  private static volatile Supplier<Sharing> sharing;

  private CoverageReport() {}

  /** Adds the counters of fast mode to all later reports. */
  public static void includeFastMode(Supplier<FastCoverage> counters) {
    fastMode = counters;
  }

  /** Adds what several threads have used to all later reports. */
  public static void includeSharing(Supplier<Sharing> source) {
    sharing = source;
  }

  /** Returns what several threads have used. This may read the project's class files. */
  static Sharing sharing() {
    return sharing == null
        ? new Sharing(0, 0, 0, List.of(), "only the default detector records it", null)
        : sharing.get();
  }

  /**
   * The coverage so far.
   *
   * @param suppressions which may keep accesses from being checked
   * @param toolState state of compilers and tools, which keeps accesses from being checked too
   * @param instrumentation where hidden classes are to be listed too, which takes a while; else
   *     null
   */
  static dev.redflag.analysis.run.Coverage of(
      Coverage coverage,
      Suppressions suppressions,
      HiddenState toolState,
      Instrumentation instrumentation) {
    List<Untouched> untouched = new ArrayList<>();
    for (Suppression line : suppressions.unwatched()) {
      untouched.add(
          new Untouched(line.name(), "not checked, because of the suppression '" + line + "'"));
    }
    for (HiddenState.Rule rule : toolState.used()) {
      untouched.add(
          new Untouched(
              rule.what(),
              "not checked at "
                  + rule.uses()
                  + (rule.uses() == 1 ? " place" : " places")
                  + ", by the rule '"
                  + rule
                  + "' of compilers.hidden"));
    }
    int ruled = untouched.size();
    for (Coverage.Untouched u : coverage.untouched()) {
      untouched.add(new Untouched(u.className(), u.reason()));
    }
    int unlisted = coverage.untouchedClasses() - (untouched.size() - ruled);
    if (unlisted > 0) {
      untouched.add(new Untouched("(" + unlisted + " more)", "the list is bounded"));
    }
    for (Coverage.Lightened l : coverage.lightened()) {
      untouched.add(new Untouched(l.className() + "." + l.method(), l.reason()));
    }
    if (ShadowRoom.isNoted()) {
      untouched.add(new Untouched(NO_ROOM, lackOfRoom()));
    }
    addDropped(
        untouched,
        DroppedChecks.overflows,
        "accesses at the end of the stack",
        "the check overflowed the stack");
    addDropped(
        untouched,
        DroppedChecks.earlyWrites,
        "writes before super(...)",
        "this detector or class cannot record them");
    addDropped(
        untouched,
        DroppedChecks.foreignMemory,
        "memory of the global arena",
        "native code may have freed and reused it");
    if (instrumentation != null) {
      hidden(instrumentation, untouched);
    }
    return new dev.redflag.analysis.run.Coverage(
        coverage.checkedClasses(),
        untouched,
        unmodelled(),
        Sites.dropped() + Threads.forcedReuse() + DroppedChecks.overflows,
        fastMode == null ? null : fastMode.get(),
        null);
  }

  private static void addDropped(List<Untouched> untouched, long count, String what, String cause) {
    if (count > 0) {
      untouched.add(
          new Untouched(what, "not checked " + Plural.of(count, "time") + ", because " + cause));
    }
  }

  /** What goes unchecked where the heap is short. */
  static final String NO_ROOM = "elements of arrays and state of JDK objects";

  /** Says that accesses were not checked since their shadows do not fit in the heap. */
  static String lackOfRoom() {
    long unchecked = ShadowRoom.unchecked();
    return "the heap had no room for shadow memory, so "
        + (unchecked == 0
            ? "earlier accesses to array elements and JDK objects were forgotten"
            : unchecked
                + " accesses were not checked"
                + (ShadowRoom.givenUp() > 0 ? ", and earlier accesses were forgotten" : ""))
        + "; give the JVM a larger -Xmx";
  }

  private static List<Unmodelled> unmodelled() {
    List<Unmodelled> calls = new ArrayList<>();
    for (UnmodelledCalls.Site site : UnmodelledCalls.reached()) {
      calls.add(new Unmodelled(site.method, site.place, site.calls()));
    }
    return calls;
  }

  /** Returns true if a hidden class is one that the JDK generates, without code of the program. */
  static boolean isGeneratedByJdk(String className) {
    return className.contains("$$Lambda")
        || className.contains("$$TypeSwitch")
        || className.contains("$$StringConcat")
        || className.contains("$$InjectedInvoker");
  }

  /** Hidden classes reach no agent; those of lambdas hold no code of the program, others may. */
  private static void hidden(Instrumentation instrumentation, List<Untouched> untouched) {
    Set<String> names = new LinkedHashSet<>();
    int unlisted = 0;
    for (Class<?> c : CodeOrigin.loadedClasses(instrumentation)) {
      if (c.isHidden() && c.getClassLoader() != null && !isGeneratedByJdk(c.getName())) {
        String name = NormalizedNames.className(c.getName());
        if (names.size() < HIDDEN) {
          names.add(name);
        } else if (!names.contains(name)) {
          unlisted++;
        }
      }
    }
    for (String name : names) {
      untouched.add(new Untouched(name, "a hidden class, which the JVM shows to no agent"));
    }
    if (unlisted > 0) {
      untouched.add(new Untouched("(" + unlisted + " more hidden)", "the list is bounded"));
    }
  }
}
