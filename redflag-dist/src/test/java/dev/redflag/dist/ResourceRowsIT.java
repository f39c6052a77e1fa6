package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rehearses resources of JAX-RS, for whose requests a filter opens a session of JPA. */
@Tag("full")
class ResourceRowsIT {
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
