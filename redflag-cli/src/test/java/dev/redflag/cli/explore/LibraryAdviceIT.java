package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The advice for a race inside a library follows what the library's code says about sharing. */
class LibraryAdviceIT {
  @TempDir Path directory;

  /** Returns the path of the library's jar. */
  static String buildLibrary(Path directory) {
    Path library = directory.resolve("library");
    String jar = directory.resolve("library.jar").toString();
    Javac.compile(
        Jdk.running(), List.of(Exploring.SOURCES.resolve("library/Library.java")), library);
    ToolProvider archiver = ToolProvider.findFirst("jar").orElseThrow();
    assertThat(archiver.run(System.out, System.err, "cf", jar, "-C", library.toString(), "."))
        .isZero();
    return jar;
  }

  private String reportOf(String program) {
    return reportOf("run", program);
  }

  private String reportOf(String command, String program) {
    Path classes = directory.resolve("classes");
    String jar = buildLibrary(directory);
    Javac.compile(
        Jdk.running(),
        List.of(Exploring.SOURCES.resolve("library/" + program + ".java")),
        classes,
        "-cp",
        jar);

    String java = Jdk.running().java().toString();
    return new Exploring(Jdk.running(), directory, classes)
        .redflag(command, "--", java, "-cp", classes + File.pathSeparator + jar, program)
        .stderr()
        .replaceAll("\\s+", " ");
  }

  @Test
  void aSharedStructureIsAMisuseAndASingleCounterKeepsItsPattern() {
    assertThat(reportOf("TableUser"))
        .contains("TableUser.TABLE collection-misuse, finding")
        .containsPattern("TableUser.COUNTER (lost-update|statistics-counter), finding");
  }

  @Test
  void theCallerIsToldToLockOnlyIfTheClassIsNotMeantToBeShared() {
    String report = reportOf("Caller");

    assertThat(findingOn("Declared", report))
        .contains("is declared as not thread-safe", "guard every use with one lock")
        .doesNotContain("upgrade it");
    assertThat(findingOn("Silent", report))
        .contains("If it is not meant to be shared", "guard every use with one lock", "upgrade it");
    assertThat(findingOn("Service", report))
        .contains("inside a dependency", "upgrade it")
        .doesNotContain("guard every use");
  }

  @Test
  void aStaticCallNamesTheObjectThatTheProjectPasses() {
    assertThat(reportOf("StaticCalls"))
        .contains("Shared object: library.Library$Style from", "Passed to: library.jar")
        .doesNotContain("Shared object: java.");
  }

  @Tag("full")
  @Test
  void aFailureInsideALibraryShowsItsDecisiveSteps() {
    assertThat(reportOf("explore", "LastSeat"))
        .containsSubsequence(
            "Inside the library, the failure depends on the order of these steps:",
            "Seats.sell:",
            "calls AtomicInteger.get",
            "Seats.sell:",
            "calls AtomicInteger.decrementAndGet",
            "Fix: ");
  }

  private static String findingOn(String type, String report) {
    String variable = "Variable: library.Library$" + type + ".calls";
    assertThat(report).contains(variable);
    return report.substring(report.indexOf(variable)).split("WARNING: DATA RACE", -1)[0];
  }
}
