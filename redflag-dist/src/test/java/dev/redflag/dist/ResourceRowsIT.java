package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rehearses resources of JAX-RS, with a session of JPA from a filter, or with JTA on Quarkus. */
@Tag("full")
class ResourceRowsIT {
  @Test
  void quarkusRestWithJtaAndTheUserOfTheRequest() throws Exception {
    String log =
        Maven.run(
                Maven.withPlugin("feeds"),
                "verify",
                "-Dredflag.rows",
                "-Dredflag.failTests=false",
                "-DargLine=-XX:TieredStopAtLevel=1")
            .failed();

    assertThat(log)
        .contains(
            "Tests run: 4, Failures: 0, Errors: 0, Skipped: 0",
            "com.acme.FeedResource.racySubscribe on the table subscription: extra-row",
            "com.acme.Subscriptions.racyAdd on the table subscription: extra-row",
            "com.acme.Subscriptions.racyRename on the table subscription: lost-update",
            "rehearsed 4 writing methods.")
        .doesNotContain("subscribeUnderLock on the table", "_Subclass.racy", "_ClientProxy.racy");
  }

  @Test
  void deepPlansForTheMethodsThatWriteOnlyAtTheirCommit() throws Exception {
    // No repetition starts in this time, so the count is that of the ordinary run.
    String log =
        Maven.run(
                Maven.withPlugin("feeds"),
                "redflag:deep",
                "-Dredflag.total=1s",
                "-DargLine=-XX:TieredStopAtLevel=1")
            .failed();

    assertThat(log).contains("Rehearsed 0 of 4 writing methods.");
  }

  @Test
  void deepPlansForEachHandlerOfAResource() throws Exception {
    String log =
        Maven.run(
                Maven.withPlugin("feeds"),
                "redflag:deep",
                "-Dtest=ArchiveChecks#adds",
                "-Dredflag.total=1s",
                "-DargLine=-XX:TieredStopAtLevel=1")
            .failed();

    assertThat(log).contains("Rehearsed 0 of 3 writing methods.");
  }

  @Test
  void aHandlerIsNotChargedWithALaterTransactionOfItsThread() throws Exception {
    String log =
        Maven.run(
                Maven.withPlugin("feeds"),
                "verify",
                "-Dtest=ArchiveChecks",
                "-Dredflag.rows",
                "-DargLine=-XX:TieredStopAtLevel=1")
            .passed();

    assertThat(log).contains("Audit.toResponse").doesNotContain("ArchiveResource.findMissing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"jersey", "resteasy"})
  void eachCallHasItsOwnSessionAndLeavesTheResponseAlone(String framework) throws Exception {
    String log =
        Maven.run(
                Maven.withPlugin("people"),
                "verify",
                "-P" + framework,
                "-Dredflag.rows",
                "-Dredflag.failTests=false",
                "-DargLine=-XX:TieredStopAtLevel=1")
            .failed();

    assertThat(log)
        .contains(
            "Tests run: 1, Failures: 0, Errors: 0, Skipped: 0",
            "com.acme.People.racySignUp on the table person: extra-row",
            "In turn, the second call answers with the status 409.",
            "rehearsed 1 writing method.",
            "writes its response, by itself: People.signUpLater.")
        .doesNotContain("SessionFilter.filter.");
  }
}
