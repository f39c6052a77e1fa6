package dev.redflag.analysis.suppress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.Races;
import dev.redflag.analysis.finding.Finding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShippedSuppressionsTest {
  /** Where H2 uses the arrays and JDK objects that the table names by type only. */
  private static final Map<String, String> USERS =
      Map.of(
          "java.util.ArrayDeque", "org.h2.mvstore.db.MVTable.unlock",
          "org.h2.mvstore.MVMap[]", "org.h2.mvstore.tx.TransactionStore.registerTransaction",
          "org.h2.value.Value[]", "org.h2.value.Value.cache",
          "org.h2.value.ValueInteger[]", "org.h2.value.ValueInteger.get",
          "java.lang.String[]", "org.h2.util.StringUtils.toUpperEnglish",
          "java.lang.String[][]", "org.h2.util.StringUtils.toUpperEnglish");

  /** By the end of a variable's name, the two methods between which its race is intended. */
  private static final Map<String, List<String>> METHODS =
      Map.of(
          "PS.key", List.of("retire", "getKeyReferenceOrNull"),
          "PS.value", List.of("die", "getValue"),
          "FrequencySketch.table", List.of("isNotInitialized", "ensureCapacity"),
          ".producerMask", List.of("offer", "resize"),
          "$FlatMapInner[]", List.of("add", "drainLoop"),
          "Request.threadId", List.of("clearRequestThread", "isRequestThread"),
          "$Reference[]", List.of("getReference", "restructure"),
          "$Segment.modCount", List.of("put", "size"),
          ".clauses", List.of("cleanup", "findClause"));

  @Test
  void otherRacesOnTheSameVariablesAreReported() throws Exception {
    Suppressions shipped = Suppressions.read(new Suppressions.Sources(List.of(), null, true));
    String node = "com.github.benmanes.caffeine.cache.PS";
    assertThat(
            List.of(
                Races.onField(node + ".value", node + ".getValue", node + ".setValue"),
                Races.onField(node + ".key", node + ".<init>", node + ".getKey"),
                raceOn("reactor.core.publisher.FluxFlatMap$FlatMapMain.produced"),
                raceOn("jsr166y.Phaser.root")))
        .noneMatch(race -> shipped.apply(race).suppressed());
  }

  @Test
  void everyRaceThatIsLabelledAsIntendedIsSuppressedButNotTheProjectsOwn() throws Exception {
    Suppressions shipped = Suppressions.read(new Suppressions.Sources(List.of(), null, true));
    List<String> intended =
        Files.readAllLines(Path.of("../../testing/it/src/real/findings.tsv")).stream()
            .map(line -> line.split("\t", -1))
            .filter(cells -> cells.length > 2 && cells[2].equals("intended"))
            .map(cells -> cells[1].replace("producer*", "producerMask"))
            .map(name -> name.replace("FlatMap*", "FlatMap$FlatMapInner[]"))
            .map(name -> name.replace("jsr166y.*", "jsr166y.ForkJoinTask[]").replace("*", "A$B.c"))
            .toList();
    assertThat(intended)
        .hasSizeGreaterThan(15)
        .allMatch(variable -> shipped.apply(raceOn(variable)).suppressed());
    for (String type : USERS.keySet()) {
      assertThat(shipped.apply(Races.onObject(type, null, "a.B.m", "a.B.m")).suppressed())
          .as(type)
          .isFalse();
    }
  }

  @Test
  void theIntendedRaceInKotlinsSelectIsSuppressed() throws Exception {
    String variable = "kotlinx.coroutines.selects.SelectImplementation.clauses";
    Finding race = raceOn(variable);
    Suppressions shipped = Suppressions.read(new Suppressions.Sources(List.of(), null, true));

    assertThat(shipped.apply(race).suppression()).isEqualTo("shipped-kotlin-select");
  }

  private static Finding raceOn(String variable) {
    String user = USERS.getOrDefault(variable, "a.B.m");
    String other = user;
    for (Map.Entry<String, List<String>> known : METHODS.entrySet()) {
      if (variable.endsWith(known.getKey())) {
        user = "a.B." + known.getValue().get(0);
        other = "a.B." + known.getValue().get(1);
      }
    }
    return (USERS.containsKey(variable) || variable.endsWith("[]"))
        ? Races.onObject(variable, null, user, other)
        : Races.onField(variable, user, other);
  }
}
