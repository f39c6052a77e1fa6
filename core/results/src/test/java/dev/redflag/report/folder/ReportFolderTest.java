package dev.redflag.report.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.Samples;
import dev.redflag.report.binary.SessionReader;
import dev.redflag.report.binary.SessionWriter;
import dev.redflag.report.json.JsonInput;
import dev.redflag.report.source.SourceRoots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportFolderTest {
  @TempDir Path directory;

  @Test
  void holdsARunInEveryForm() throws IOException {
    Path folder = directory.resolve("a/b");
    ReportFolder.write(Samples.run(), FailurePolicy.ALL, SourceRoots.NONE, folder);
    try (var files = Files.list(folder)) {
      assertThat(files.map(f -> f.getFileName().toString()))
          .containsExactlyInAnyOrder(
              "index.html", "coverage.html", "redflag.sarif", "redflag.json", "redflag-junit.xml");
    }
    assertThat(JsonInput.read(folder.resolve(ReportFolder.JSON))).isEqualTo(Samples.run());
  }

  @Test
  void noFormHoldsASecretHoweverItEscapesIt() throws IOException {
    String secret = "<\"MADE-UP\\&`1";
    Run run =
        Samples.run()
            .withFindings(List.of())
            .withNotice(Notice.Kind.INCOMPLETE, "it threw " + secret);
    Digest digest =
        new Digest(
            List.of(), List.of(), List.of("It threw " + secret), List.of(), Map.of(), Map.of());
    System.setProperty("shop.token", secret);
    try {
      ReportFolder.write(run, digest, Map.of(), FailurePolicy.ALL, SourceRoots.NONE, directory);
      SessionWriter.write(run, directory.resolve("session"));
    } finally {
      System.clearProperty("shop.token");
    }

    for (String name :
        List.of("index.html", "redflag.sarif", "redflag.json", "redflag-junit.xml", "answer.md")) {
      assertThat(directory.resolve(name))
          .content()
          .contains("{shop.token}")
          .doesNotContain("MADE-UP");
    }
    assertThat(SessionReader.read(directory.resolve("session")).run().notices())
        .contains(new Notice(Notice.Kind.INCOMPLETE, "it threw ${shop.token}"));
  }
}
