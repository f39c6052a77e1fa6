package dev.redflag.analysis.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.finding.RowPattern;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowProofTest {
  private static final Tool TOOL = new Tool("1", "scan", "17");
  private static final List<String> STACK =
      List.of("a.BookClub.like(A.java:1)", "a.Clubs.like(A.java:2)", "a.Web.post(A.java:3)");
  private static final Candidate.Use USE =
      new Candidate.Use(true, List.of(), STACK, false, null, null, "BookClub");
  private static final Candidate COUNTER =
      new Candidate(
          "a.BookClub.likes",
          null,
          List.of(),
          null,
          RaceClass.LOST_UPDATE,
          1,
          "",
          "",
          USE,
          USE,
          null,
          null,
          Set.of());

  @ParameterizedTest
  @CsvSource({
    "a.Clubs.like, book_club, LOST_UPDATE, , true",
    "a.Web.post, public.BOOKCLUB, LOST_UPDATE, , true",
    "a.Clubs.rename, book_club, LOST_UPDATE, , false",
    "a.Clubs.like, guest, LOST_UPDATE, , false",
    "a.Clubs.like, book_club, DUPLICATE_VALUE, , false",
    "a.Clubs.like, book_club, LOST_UPDATE, it is doubtful, false"
  })
  void aLostUpdateOfItsTableInOneOfItsMethodsProvesACounter(
      String method, String table, RowPattern pattern, @Nullable String doubt, boolean proves) {
    List<RowRace.Step> steps = List.of(new RowRace.Step(1, "update", STACK.get(1)));
    RowRace.Cause cause = new RowRace.Cause(List.of(), table, false, pattern.fix());
    RowRace race =
        new RowRace(method, table, pattern, "test", "", steps, List.of(), cause, doubt, null);
    Run empty = new Run(TOOL, List.of(), Coverage.NONE);
    Run scan = empty.withScan(new Scan(1, List.of(COUNTER), List.of(), List.of()));
    Run rows =
        empty.withRehearsals(new Rehearsals(List.of(method), List.of(race), List.of(), List.of()));

    assertThat(Run.merge(List.of(scan, rows), TOOL).openCandidates())
        .extracting(Candidate::provedBy)
        .containsExactly(proves ? race.id() : null);
  }
}
