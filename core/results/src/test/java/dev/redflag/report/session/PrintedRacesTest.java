package dev.redflag.report.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.Races;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.Owner;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.suppress.Baseline;
import dev.redflag.report.Samples;
import dev.redflag.report.text.RaceSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the console has printed of a race decides how later lines refer to it. */
class PrintedRacesTest {
  private static final Owner OWNER = new Owner("a.Table", "a.Parser.pool", "a.Table.size");

  @TempDir Path directory;

  private final Finding size = partOf(OWNER, "a.Table.size");
  private final Finding keys = partOf(OWNER, "a.Table.keys");

  private static Finding partOf(Owner owner, String field) {
    Finding finding =
        Races.onField(
            field, "a.Table.get", "a.Table." + field.substring(field.lastIndexOf('.') + 1));
    return finding.withContext(finding.context().withOwner(owner));
  }

  @Test
  void theSummaryCitesThePrintedFindingWithItsPrintedPattern() throws IOException {
    PrintedMarks.leave(directory, keys.withClass(RaceClass.FLAG, null));
    List<Run> runs = new ArrayList<>(List.of(Samples.run().withFindings(List.of(size, keys))));

    PrintedMarks.applyTo(runs, directory);

    assertThat(RaceSummary.of(RaceGroup.of(runs.get(0).findings())))
        .contains("1 data race:", "1. a.Parser.pool", "flag, finding " + keys.shortId());
  }

  @Test
  void aLaterFailureCitesWhatAnotherJvmHasPrinted() {
    RaceGroup later = new RaceGroup(List.of(size));
    assertThat(new PrintedRaces(directory).tryClaim(new RaceGroup(List.of(keys)))).isTrue();
    PrintedRaces other = new PrintedRaces(directory);

    assertThat(other.tryClaim(later)).isFalse();
    assertThat(other.printedIdOf(later)).isEqualTo(keys.shortId()).isNotEqualTo(size.shortId());
  }

  @Test
  void objectsInOtherFieldsAreOtherRaces() {
    Finding elsewhere = partOf(new Owner("a.Table", "a.Cache.index", "a.Table.size"), "a.Table.x");
    assertThat(RaceGroup.of(List.of(size, keys, elsewhere)))
        .map(RaceGroup::name)
        .containsExactly("a.Parser.pool", "a.Table.x");
  }

  @Test
  void objectsOfOneLibraryAreNotCalledTheSame() {
    SharedObject list = new SharedObject("lib.IntList", "a.Main.run", false);
    Finding ofLibrary =
        size.withContext(
            new FindingContext(Origin.PROJECT, "lib.jar", null, List.of(), list, null));

    assertThat(RaceGroup.commonPartOf(ofLibrary)).startsWith("objects of this library");
    assertThat(RaceGroup.commonPartOf(size)).isEqualTo("the same variable or object");
  }

  @Test
  void anOwnerChangesNoLineOfABaseline() {
    Finding alone = size.withContext(size.context().withOwner(null));
    assertThat(Baseline.of(List.of(size))).isEqualTo(Baseline.of(List.of(alone)));
  }
}
