package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Sharing.ProjectClass;
import dev.redflag.analysis.run.Sharing.Use;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run says which of the project's classes its tests have shared. */
class SharingIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Path tests = classes.resolve("test-classes");
    Path sources = Exploring.SOURCES.resolve("sharing");
    Javac.compile(
        Jdk.running(), List.of(sources.resolve("Shop.java")), classes.resolve("classes"), "-g");
    Javac.compile(
        Jdk.running(),
        List.of(
            sources.resolve("ShopTest.java"),
            sources.resolve("MoreTest.java"),
            sources.resolve("HousekeepingTest.java"),
            Exploring.SOURCES.resolve("tests/RunTests.java")),
        tests,
        "-cp",
        classes.resolve("classes") + File.pathSeparator + Exploring.junit());
  }

  private Exploring user() {
    return new Exploring(
        Jdk.running(),
        directory,
        Path.of(classes.resolve("classes") + File.pathSeparator + classes.resolve("test-classes")));
  }

  private static ProjectClass classOf(Sharing sharing, String name) {
    return sharing.classes().stream()
        .filter(type -> type.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aTestWithTwoThreadsMovesAClassOffTheList() throws IOException {
    assertThat(user().test("--session first.rf", "ShopTest").stderr())
        .contains(
            "Redflag: 2 of 3 tests used a second thread. 6 of 7 classes that synchronize were never shared.\n");
    Sharing first = user().run().coverage().sharing();
    assertThat(first.untested())
        .extracting(ProjectClass::name)
        .containsExactly(
            "Shop$Cache",
            "Shop$Counter",
            "Shop$Ids",
            "Shop$Locking",
            "Shop$Mailbox",
            "Shop$NeverLoaded");
    assertThat(classOf(first, "Shop$Order").fields())
        .isEqualTo(
            Map.of(
                "alone",
                Use.ONE_THREAD,
                "limit",
                Use.READ_ONLY,
                "handedOver",
                Use.ORDERED,
                "inTurn",
                Use.ORDERED,
                "racy",
                Use.RACED));
    assertThat(classOf(first, "Shop$Flag").fields()).containsEntry("done", Use.ORDERED);

    user().test("", "MoreTest");
    Files.move(directory.resolve("run.json"), directory.resolve("second.json"));
    Outcome report =
        user()
            .redflag(
                "report",
                "--json",
                "run.json",
                "--out",
                "out",
                "--source-root",
                Exploring.SOURCES.resolve("sharing").toString(),
                "first.rf",
                "second.json");
    assertThat(directory.resolve("run.json")).as(report.stderr()).exists();
    Sharing merged = user().run().coverage().sharing();
    assertThat(merged.tests()).isEqualTo(4);
    assertThat(merged.untested())
        .extracting(ProjectClass::name)
        .containsExactly("Shop$Counter", "Shop$NeverLoaded");
    assertThat(classOf(merged, "Shop$Cache").tests()).containsExactly("MoreTest#sharesACache");
    assertThat(directory.resolve("out/index.html"))
        .content()
        .contains(
            "2 of 7",
            "synchronized void add()",
            "Shop.Counter shared = ",
            "shared.add(",
            "MoreTest#sharesACache");
  }

  @Tag("full")
  @Test
  @Tag("gate")
  void aModeThatCannotKnowSaysSo() throws IOException {
    assertThat(user().test("--mode fast", "MoreTest").stderr())
        .contains(
            "1 of 1 test used a second thread. Which classes were shared is not known, because fast mode");
    assertThat(user().run().coverage().sharing().classes()).isEmpty();
  }

  @Test
  void aPeriodicTaskOfTheRunnerIsNoSecondThread() {
    String classPath = user().classes() + File.pathSeparator + Exploring.junit();
    Outcome outcome =
        user()
            .redflag(
                "run", "--", Jdk.running().java().toString(), "-cp", classPath, "HousekeepingTest");

    assertThat(outcome.stderr()).contains("1 of 2 tests used a second thread.");
  }
}
