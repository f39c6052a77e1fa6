package dev.redflag.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.Histories;
import dev.redflag.runtime.thread.History;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The race that the detector has just found in a thread. It is valid until that thread's next
 * access.
 */
@NullMarked
record FoundRace(
    ThreadState t,
    LocationKind kind,
    String variable,
    int index,
    int site,
    boolean write,
    @Nullable Object holder,
    @Nullable Moment moment)
    implements RaceScreen.Capture {

  AccessRecords.Earlier earlier() {
    return new AccessRecords.Earlier(
        t.prior,
        System.identityHashCode(holder),
        kind == LocationKind.OBJECT ? null : holder,
        index);
  }

  Occurrence capture(AccessRecords.Earlier earlier) {
    Values.Seen seen =
        moment == null ? Values.Seen.NOTHING : Values.seen(holder, index, site, moment);
    return new Occurrence(
        t,
        new Occurrence.Location(kind, variable, index, System.identityHashCode(holder)),
        new AccessRecords.Current(t, Sites.site(site), write, seen),
        earlier,
        moment);
  }

  @Override
  public RaceSink.Captured get() {
    return capture(earlier());
  }

  RaceScreen.Candidate candidate() {
    Site place = Sites.site(site);
    return new RaceScreen.Candidate(
        kind,
        variable,
        holder,
        site,
        Epoch.site(t.prior.word),
        place == null ? "" : place.className(),
        t.prior.word,
        earlierWork(),
        this);
  }

  /** Only a thread that runs tasks can have worked for something else at its access. */
  private @Nullable Work earlierWork() {
    History history = Histories.find(t.prior.word);
    if (history == null) {
      return null;
    }
    Work present = history.work;
    History.Entry entry =
        (present != null && present.source() == Work.Source.TASK)
            ? history.find(t.prior.word)
            : null;
    return entry == null ? present : entry.work;
  }
}
