package dev.redflag.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.redflag.analysis.finding.AccessContext;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.binary.SessionReader;
import dev.redflag.report.binary.SessionWriter;
import dev.redflag.report.folder.ReportFolder;
import dev.redflag.report.json.JsonInput;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.RunText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests, origins and shared objects in every report format. */
class ContextReportsTest {
  private static final String TEST = "com.acme.CartTest#adds";
  private static final String ADD = "com.acme.out.Cart.add(Cart.java:2)";
  private static final List<String> POOL =
      List.of(
          "java.util.concurrent.FutureTask.run(FutureTask.java:264)",
          "java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)",
          "java.lang.Thread.run(Thread.java:840)");

  @TempDir Path directory;

  private static Finding finding(
      String id, String variable, Finding.Kind kind, String thread, List<String> frames) {
    List<String> stack = new ArrayList<>(frames);
    stack.addAll(POOL);
    FindingAccess access =
        new FindingAccess(
            true,
            thread,
            List.of(),
            true,
            stack,
            true,
            List.of("com.acme.CartTest.innocent(CartTest.java:5)"),
            null,
            null,
            null,
            null,
            null,
            AccessContext.UNKNOWN);
    return new Finding(
        id,
        variable,
        kind,
        -1,
        Finding.Confidence.PROVED,
        0,
        null,
        RaceClass.UNORDERED,
        null,
        1,
        1,
        null,
        false,
        access,
        access,
        FindingContext.UNKNOWN);
  }

  private static Finding onItems(String id, String frame) {
    SharedObject items = new SharedObject("int[]", "com.acme.out.Cart.items", true);
    AccessContext task =
        new AccessContext(frame, TEST, List.of("com.acme.CartTest.adds(CartTest.java:9)"), false);
    return finding(id, "int[]", Finding.Kind.ARRAY, "pool-{1}", List.of(frame))
        .withContext(
            new FindingContext(Origin.PROJECT, null, "core", List.of(TEST), items, null),
            task,
            task);
  }

  private static Finding inLibrary(String id, String variable) {
    AccessContext caller = new AccessContext(ADD, null, List.of(), false);
    return finding(
            id,
            variable,
            Finding.Kind.FIELD,
            "pool-2",
            List.of("org.lib.Cache.put(Cache.java:7)", ADD))
        .withContext(
            new FindingContext(
                Origin.DEPENDENCY, "lib-1.2.jar", "core", List.of(), null, "A doubt."),
            caller,
            caller);
  }

  private static Run runOf(List<Finding> findings) {
    return new Run(Samples.run().tool(), List.of(), Coverage.NONE).withFindings(findings);
  }

  private static Run run() {
    return runOf(
            List.of(
                inLibrary("c", "org.lib.Cache.size"),
                inLibrary("d", "org.lib.Cache.head"),
                onItems("a", ADD),
                onItems("b", "com.acme.out.Cart.zählt (zweimal) alles(Cart.kt:3)"),
                inLibrary("e", "org.lib.Cache.tail").withSuppression(Finding.BASELINE)))
        .withNotice(Notice.Kind.WARNING, "A warning.");
  }

  private Path write(Run run) throws IOException {
    Path sources = Files.createDirectories(directory.resolve("repo/core/src/main/java"));
    Files.createDirectories(directory.resolve("repo/.git"));
    Files.writeString(
        Files.createDirectories(sources.resolve("com/acme/out")).resolve("Cart.java"),
        "class Cart {\n add\n}\n");
    Files.writeString(sources.resolve("Cart.kt"), "package com.acme.out\n\nfun x() {}\n");
    Files.writeString(
        directory.resolve("repo/core/pom.xml"), "<project>\n<artifactId>lib</artifactId>\n");
    Path report = directory.resolve("report");
    ReportFolder.write(
        run,
        FailurePolicy.PROJECT,
        SourceRoots.of(List.of(directory.resolve("repo/core"))),
        report);
    return report;
  }

  @Test
  void jsonAndSessionFilesKeepContextsAndNotices() throws IOException {
    assertThat(JsonInput.read(write(run()).resolve(ReportFolder.JSON))).isEqualTo(run());
    SessionWriter.write(run(), directory.resolve("run.session"));
    assertThat(SessionReader.read(directory.resolve("run.session")).run()).isEqualTo(run());
  }

  @Test
  void theConsoleHasOneBlockPerObjectAndOneLinePerDependency() throws IOException {
    RunText text = new RunText(run(), FailurePolicy.PROJECT);
    Golden.check("text/project.txt", text.blocks() + text.list() + text.ending("2 JVMs"));
  }

  @Test
  void everySarifLocationIsInTheRepositoryAndKnownRacesAreLeftOut() throws IOException {
    String sarif = Files.readString(write(run()).resolve(ReportFolder.SARIF));
    List<String> places = new ArrayList<>();
    for (JsonElement result :
        JsonParser.parseString(sarif)
            .getAsJsonObject()
            .getAsJsonArray("runs")
            .get(0)
            .getAsJsonObject()
            .getAsJsonArray("results")) {
      JsonObject physical =
          result
              .getAsJsonObject()
              .getAsJsonArray("locations")
              .get(0)
              .getAsJsonObject()
              .getAsJsonObject("physicalLocation");
      places.add(
          physical.getAsJsonObject("artifactLocation").get("uri").getAsString()
              + ":"
              + physical.getAsJsonObject("region").get("startLine"));
    }
    assertThat(places)
        .containsExactly(
            "core/src/main/java/com/acme/out/Cart.java:2",
            "core/src/main/java/Cart.kt:3",
            "core/pom.xml:2",
            "core/pom.xml:2");
    assertThat(sarif.split("\"logicalLocations\"", -1))
        .hasSameSizeAs(sarif.split("\"physicalLocation\"", -1));
    assertThat(sarif)
        .contains("Data race on int\\\\[\\\\]", "pool-{{1}}", TEST)
        .doesNotContain("Cache.tail");
  }

  @Test
  void junitXmlFailsOnlyWhatFailsTheRun() throws IOException {
    assertThat(write(run()).resolve(ReportFolder.JUNIT))
        .content(StandardCharsets.UTF_8)
        .contains("failures=\"2\"", "skipped=\"3\"", "Data race in " + TEST);
  }

  @Test
  void hugeRunsStayWithinTheLimitsOfBuildServers() throws Exception {
    List<String> deep =
        Collections.nCopies(
            60, "com.acme.out.Cart.aMethodWithALongName" + "x".repeat(80) + "(Cart.java:2)");
    Path report =
        write(
            runOf(
                IntStream.range(0, 800)
                    .mapToObj(i -> finding("f" + i, "a.B.f", Finding.Kind.FIELD, "t", deep))
                    .toList()));
    assertThat(Files.size(report.resolve(ReportFolder.SARIF))).isLessThan(10_000_000);
    assertThat(report.resolve(ReportFolder.SARIF))
        .content(StandardCharsets.UTF_8)
        .contains("most important of 800 findings");
    assertThat(Files.size(report.resolve(ReportFolder.JUNIT))).isLessThan(10_000_000);
    assertThat(
            DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report.resolve(ReportFolder.JUNIT).toFile())
                .getDocumentElement()
                .getLastChild()
                .getPreviousSibling()
                .getAttributes()
                .getNamedItem("name")
                .getNodeValue())
        .endsWith(" more findings");
  }

  @Test
  void emojiAndHalfEmojiInNamesFailNoReport() throws IOException {
    for (String name :
        List.of(
            "cut \ud83d",
            "\ude00 tail",
            "x".repeat(34) + "\ud83d\ude00".repeat(30),
            "x".repeat(35) + "\ud83d\ude00".repeat(30))) {
      Path report =
          write(
              runOf(List.of(finding("a", "a.B.f\ud83d", Finding.Kind.FIELD, name, List.of(ADD)))));
      String shown =
          JsonInput.read(report.resolve(ReportFolder.JSON)).findings().get(0).current().thread();
      assertThat(shown)
          .isEqualTo(
              name.length() > 30
                  ? name
                  : name.replace('\ud83d', '\ufffd').replace('\ude00', '\ufffd'));
      assertThat(report.resolve("index.html")).content(StandardCharsets.UTF_8).contains(shown);
      assertThat(report.resolve(ReportFolder.JUNIT))
          .content(StandardCharsets.UTF_8)
          .contains(shown);
    }
  }

  @Test
  void thePageHasOneEntryPerObject() throws IOException {
    String page = Files.readString(write(run()).resolve("index.html"));
    assertThat(page.split("<details class=\"result\"", -1)).hasSize(5);
    assertThat(page)
        .containsSubsequence(
            "class=\"where\">core/src/main/java/com/acme/out/Cart.java:2<",
            "in the module core",
            "was submitted at",
            "<details class=\"other\" id=\"b\">",
            "class=\"where\">org/lib/Cache.java:7<",
            "dependency lib-1.2.jar",
            "known from the baseline");
    assertThat(page.substring(page.indexOf("id=\"a\""), page.indexOf("id=\"b\"")))
        .doesNotContain("innocent");
  }
}
