package dev.redflag.explore.worker;

import static dev.redflag.explore.search.ScriptedSubject.limits;
import static dev.redflag.explore.search.ScriptedSubject.thrown;
import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.explore.search.Limits;
import dev.redflag.explore.search.ScheduleStore;
import dev.redflag.explore.search.ScriptedSubject;
import dev.redflag.explore.search.SearchResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InvestigationTest {
  @TempDir Path directory;
  private final List<SearchResult> searches = new ArrayList<>();

  private record Job(Target target, boolean hasPassed, Supervisor supervisor)
      implements Investigation.Test {}

  /** A JVM whose replays have one result. */
  private record Confirming(Failure failure, SearchResult result) implements OtherJvm {
    @Override
    public Reply search(Target target, Limits limits) {
      return new Reply(1, Reply.State.DONE, result, null, 0);
    }

    @Override
    public SearchResult searchProgram(Limits limits) {
      return result;
    }

    @Override
    public Failure replay(Target target, String schedule, boolean mayRunTwice) {
      return failure;
    }

    @Override
    public void close() {}
  }

  private Investigation investigation(
      Supplier<ScriptedSubject> inEachJvm, boolean hasPassed, boolean confirms) {
    return new Investigation(
        new Job(null, hasPassed, Supervisor.NONE),
        limits -> {
          searches.add(0, inEachJvm.get().search(limits, directory));
          return searches.get(0);
        },
        () ->
            new Confirming(
                confirms ? searches.get(0).suspect().schedules().get(0).failure() : null,
                inEachJvm.get().search(limits(1, true, 0), directory)),
        new ScheduleStore(directory),
        null);
  }

  private static Supplier<ScriptedSubject> failing(int first, int last) {
    return () ->
        new ScriptedSubject("i", "i")
            .ending(run -> (run >= first && run <= last) ? thrown("state") : null);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailureThatFollowsItsScheduleFailsAndIsReplayableIfConfirmed(boolean confirms)
      throws IOException {
    assertThat(
            investigation(() -> new ScriptedSubject("rw", "rw"), true, confirms)
                .run(limits(100, true, 0), 1)
                .failures())
        .singleElement()
        .matches(failure -> failure.fails() && failure.replayable() == confirms);
  }

  @Test
  void aFailureThatNothingRepeatsIsSuspectedOnceAndTheSearchGoesOn() throws IOException {
    Exploration result = investigation(failing(5, 5), true, false).run(limits(30, true, 0), 1);
    assertThat(result.failures()).singleElement().matches(Failure::suspected);
    assertThat(result.schedules()).isEqualTo(30);
    assertThat(searches).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"1, it passes only in the test JVM", "2, it cannot be repeated in one JVM"})
  void aTestThatFailsWhateverItsScheduleIsNotExplored(int from, String reason) throws IOException {
    Exploration result =
        investigation(failing(from, Integer.MAX_VALUE), true, false).run(limits(30, true, 0), 1);
    assertThat(result.failures()).isEmpty();
    assertThat(result.tests().get(0).reason().text()).startsWith(reason);
  }

  @Test
  void aTestThatNeverPassesFailsOnlyIfItsOrdinaryRunDoes() throws IOException {
    Investigation investigation = investigation(failing(1, Integer.MAX_VALUE), false, true);
    Exploration before = investigation.run(limits(30, true, 0), 1);
    assertThat(before.failures()).isEmpty();
    assertThat(investigation.afterOrdinaryFailure(before).openFailures()).hasSize(1);
  }
}
