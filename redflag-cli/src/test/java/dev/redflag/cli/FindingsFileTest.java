package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.cli.confirm.FindingsFile;
import dev.redflag.report.binary.SessionReader;
import dev.redflag.report.binary.SessionWriter;
import dev.redflag.report.json.JsonInput;
import dev.redflag.report.json.JsonReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code confirm} loses nothing of the file that it updates. */
class FindingsFileTest {
  private static final Run BEFORE = run("before");
  private static final Run AFTER = run("after");

  @TempDir Path directory;

  private static Run run(String version) {
    return new Run(new Tool(version, "fasttrack", "17"), List.of(), Coverage.NONE);
  }

  @Test
  void aSessionStaysASessionAndALinkStaysALink() throws Exception {
    Path session = directory.resolve("session");
    SessionWriter.write(BEFORE, session);
    Path link = Files.createSymbolicLink(directory.resolve("link"), session);
    FindingsFile file = new FindingsFile(link);
    file.requireUpdatable(BEFORE);

    file.update(AFTER);

    assertThat(link).isSymbolicLink();
    assertThat(SessionReader.read(session).run()).isEqualTo(AFTER);
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("session", "link");
  }

  @Test
  void anIncompleteSessionIsRefused() throws IOException {
    Path session = directory.resolve("session");
    SessionWriter.write(BEFORE, session);
    byte[] whole = Files.readAllBytes(session);
    Files.write(session, Arrays.copyOf(whole, whole.length - 1));

    assertThatThrownBy(() -> new FindingsFile(session).requireUpdatable(BEFORE))
        .hasMessageContainingAll("incomplete", "--json");
  }

  @Test
  void aReportWithUnknownKeysIsRefused() throws IOException {
    Path json = directory.resolve("found.json");
    JsonReport.write(BEFORE, json);
    Files.writeString(json, Files.readString(json).replaceFirst("\\{", "{\"review\": \"mine\","));

    assertThatThrownBy(() -> new FindingsFile(json).requireUpdatable(BEFORE))
        .hasMessageContainingAll("'review'", "--json");
  }

  @Test
  void whatARerunDeletesOrOverwritesComesBack() throws IOException {
    Path json = directory.resolve("target/found.json");
    JsonReport.write(BEFORE, json);
    FindingsFile file = new FindingsFile(json);

    Files.delete(json);
    Files.delete(json.getParent());
    file.restore();
    assertThat(JsonInput.read(json)).isEqualTo(BEFORE);

    file.update(AFTER);
    Files.writeString(json, "{}");
    file.restore();
    assertThat(JsonInput.read(json)).isEqualTo(AFTER);
  }
}
