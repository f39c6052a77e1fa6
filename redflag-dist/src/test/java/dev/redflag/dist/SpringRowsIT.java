package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.redflag.testkit.mariadb.MariaDbServer;
import dev.redflag.testkit.postgres.PostgresServer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearses a Spring Boot application with JPA, MyBatis, jOOQ, requests, mocks and JaCoCo. */
@Tag("full")
class SpringRowsIT {
  @Test
  void onH2() throws Exception {
    assertFindsExactlyTheRacyMethods("jdbc:h2:mem:clubs;DB_CLOSE_DELAY=-1", "sa");
  }

  @Test
  @Tag("databases")
  void onPostgreSql(@TempDir Path directory) throws Exception {
    try (PostgresServer server = PostgresServer.start(directory)) {
      assertFindsExactlyTheRacyMethods(server.url(), PostgresServer.USER);
    }
  }

  @Test
  @Tag("databases")
  void onMariaDb(@TempDir Path directory) throws Exception {
    try (MariaDbServer server = MariaDbServer.start(directory)) {
      assertFindsExactlyTheRacyMethods(server.url(), MariaDbServer.USER);
    }
  }

  @Test
  void cachesKeepNoRehearsedValueAndNoAnnotationHidesAWriter() throws Exception {
    String log =
        Maven.run(
                Maven.withPlugin("cached"),
                "verify",
                "-Dredflag.rows",
                "-Dredflag.failTests=false",
                "-DargLine=-XX:TieredStopAtLevel=1")
            .failed();

    assertThat(log)
        .contains("Tests run: 5, Failures: 0, Errors: 0, Skipped: 0")
        .doesNotContain("keeps rows in a cache");
    for (String method :
        List.of(
            "likeInSecondLevel",
            "likeWithCachePut",
            "likeWithCaffeine",
            "change",
            "likeWhileReadOnly")) {
      assertThat(log).contains("com.acme.Clubs." + method + " on the table club: lost-update");
    }
  }

  private static void assertFindsExactlyTheRacyMethods(String url, String user) throws Exception {
    Sample clubs = Maven.withPlugin("clubs");
    String log =
        Maven.run(
                clubs,
                "redflag:scan",
                "verify",
                "-Dredflag.allowedHosts=localhost",
                "-Dredflag.rows",
                "-Dredflag.failTests=false",
                "-DargLine=-XX:TieredStopAtLevel=1",
                "-Dspring.datasource.url=" + url,
                "-Dspring.datasource.username=" + user)
            .failed();
    assertThat(log)
        .contains(
            "Tests run: 17, Failures: 0, Errors: 0, Skipped: 0", "rehearsed 15 writing methods.")
        .contains("released before the transaction commits", "schema was generated")
        .doesNotContain("REAL MAIL");
    assertThat(clubs.findings(Maven.REPORT, "project")).isEmpty();
    JsonObject report = JsonParser.parseString(clubs.read(Maven.REPORT)).getAsJsonObject();
    assertThat(report.getAsJsonObject("rehearsals").getAsJsonArray("notRehearsed"))
        .map(JsonElement::getAsJsonObject)
        .allMatch(method -> method.get("reason").getAsString().startsWith("it reads nothing"))
        .extracting(method -> method.get("name").getAsString().replace("com.acme.ClubService.", ""))
        .containsExactlyInAnyOrder("openClub", "openPurse", "addSeat", "vote");
    assertThat(report.getAsJsonArray("candidates"))
        .map(JsonElement::getAsJsonObject)
        .filteredOn(candidate -> !candidate.get("provedBy").isJsonNull())
        .extracting(candidate -> candidate.get("variable").getAsString())
        .containsExactly("com.acme.Club.likes");
    assertThat(report.getAsJsonArray("rows"))
        .extracting(
            row ->
                Stream.of("method", "table", "confidence")
                    .map(key -> row.getAsJsonObject().get(key).getAsString())
                    .collect(Collectors.joining(" "))
                    .replace("com.acme.", ""))
        .containsExactlyInAnyOrder(
            "ClubService.racyEnrol guest proved",
            "ClubService.racyEnrolInMonitor guest proved",
            "ClubService.racyEnrolUser guest proved",
            "ClubService.racyEnrolInBatch guest proved",
            "ClubService.racyEnrolWithJooq guest proved",
            "ClubService.racyLike club proved",
            "ClubService.racyLikeWithMyBatis club proved",
            "ClubService.enrolUnderMockedLock guest suspected",
            "ClubController.racyPostGuest guest proved",
            "ClubController.racyPostLike club proved",
            "RenameService.racyAppend guest proved");
  }
}
