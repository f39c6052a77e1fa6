package dev.redflag.agent.output;

import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.analysis.suppress.Suppressions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Collects the results of this JVM's rehearsals for its report. Safe for several threads. */
@NullMarked
public final class RehearsalLog {

  private final Suppressions suppressions;
  private final Runnable save;
  private final Set<String> methods = new HashSet<>();
  private final List<RowRace> races = new ArrayList<>();
  private final Map<String, Remark> notRehearsed = new LinkedHashMap<>();
  private final List<Remark> unfinished = new ArrayList<>();
  private boolean hasBegun;

  RehearsalLog(Suppressions suppressions, Runnable save) {
    this.suppressions = suppressions;
    this.save = save;
  }

  /** Makes the report include the rehearsals, even if there are none. */
  public synchronized void begin() {
    hasBegun = true;
  }

  /** Adds a race, so that it survives a kill. Returns it with its suppression. */
  public RowRace add(RowRace found) {
    RowRace race = found.withSuppression(suppressions.coveringId(found));
    synchronized (this) {
      races.add(race);
    }
    save.run();
    return race;
  }

  public synchronized void addRehearsed(String method) {
    methods.add(method);
  }

  /** Adds a method that was not rehearsed, with a clause that says why. The latest one counts. */
  public synchronized void addNotRehearsed(Remark method) {
    notRehearsed.put(method.name(), method);
  }

  /** Notes a failure that is reported as a skip, and returns the message of that skip. */
  public synchronized String addUnfinished(String test, Throwable failure) {
    String shown = Remark.reasonOf(failure);
    unfinished.add(new Remark(test, shown));
    return "With rehearsals, only a race fails a test. This test failed after a rehearsal: "
        + shown;
  }

  public synchronized boolean hasUnrehearsedMethod() {
    return !notRehearsed.isEmpty();
  }

  /** Returns the results so far, or null without the option. */
  synchronized @Nullable Rehearsals summary() {
    return hasBegun
        ? new Rehearsals(
            List.copyOf(methods), races, List.copyOf(notRehearsed.values()), unfinished)
        : null;
  }
}
