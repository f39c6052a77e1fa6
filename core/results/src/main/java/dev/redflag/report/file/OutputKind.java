package dev.redflag.report.file;

import dev.redflag.analysis.suppress.Baseline;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The kinds of text files that Redflag writes. No file may replace one of another kind. */
public enum OutputKind {
  JSON("a JSON report", "\\s*\\{.*\"(schema\"\\s*:\\s*\\d|findings\"\\s*:\\s*\\[).*"),
  SARIF("a SARIF report", "\\s*\\{.*sarif.*Redflag.*"),
  JUNIT("a JUnit report", "\\s*<.*<testsuite[^>]*[Rr]edflag.*"),
  HTML("an HTML report", "\\s*<.*<title>Redflag.*"),
  BASELINE("a baseline", ".*" + Pattern.quote(Baseline.TITLE) + ".*"),
  PAIRS("a pairs file", ".?redflag-pairs.*"),
  STD("a trace in STD format", "([^\\n|]*\\|[^\\n|(]+\\([^\\n]*\\)\\|).*");

  private static final int HEAD = 4096;

  private final String noun;
  private final String start;

  OutputKind(String noun, String start) {
    this.noun = noun;
    this.start = start;
  }

  /** Returns why a file must not be replaced, or null if it is absent, empty or of this kind. */
  public @Nullable String objection(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return null;
    }
    byte[] head;
    try (InputStream in = Files.newInputStream(file)) {
      head = in.readNBytes(HEAD);
    }
    // Without its zero bytes, ASCII text in UTF-16 matches too.
    String text = new String(head, StandardCharsets.UTF_8).replace("\0", "");
    return (head.length == 0 || Pattern.compile(start, Pattern.DOTALL).matcher(text).matches())
        ? null
        : "'" + file + "' exists and is not " + noun + "; name another file, or delete it";
  }
}
