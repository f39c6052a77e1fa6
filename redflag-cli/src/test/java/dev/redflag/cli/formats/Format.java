package dev.redflag.cli.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.RuleFiles;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.pairs.file.PairsFile;
import dev.redflag.pairs.file.PairsFileException;
import dev.redflag.report.binary.SessionReader;
import dev.redflag.runtime.format.ContainerFormat;
import dev.redflag.text.TextException;
import dev.redflag.trace.binary.BinaryTraceReader;
import dev.redflag.trace.event.TraceException;
import dev.redflag.trace.std.StdReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The file formats that Redflag parses itself, for property tests and for fuzzing. */
enum Format {
  OPTIONS,
  SUPPRESSIONS,
  BASELINE,
  RULES,
  PAIRS,
  STD,
  SESSION,
  TRACE;

  private static final Path RELEASE = Path.of("src/test/resources/compat/0.1.0");
  private static final int LONGEST_MESSAGE = 2_000;
  private static final Pattern PLACE =
      Pattern.compile("input:\\d+: |(?i:line) \\d+|offset \\d+|input' is (not a|of version)");

  /** Returns a valid file, from which others are derived. */
  byte[] sample() throws IOException {
    return switch (this) {
      case OPTIONS ->
          """
          # options
          detector = racechaser
          includes = "a.*", b.C\\
            :d
          pair=a.C.m(C.java:1)#write@3,a.C.n(C.java:2)
          json: out\\u0041.json
          budget 5%
          for=5m
          prune=no-hot-sites
          stats
          """
              .getBytes(UTF_8);
      case SUPPRESSIONS ->
          """
          nomonitor Field a.B#c, 'a.*.d' # two
          [id]
          reason = see #12
          expires = 2027-01-31
          Finding 7f68874becb01eb6
          Method a.B.m()
          Annotation Ours
          """
              .getBytes(UTF_8);
      case RULES ->
          """
          class a.Port # a device
            send(Object, int...),put(*) : mute; release arg1.x as lock if true on A,B
            9 get() call Runnable.run 1 : acquire this unless n>=1
            * : monitors
          """
              .getBytes(UTF_8);
      case STD ->
          "T0|begin|1\nT0|fork(T1)|1\nT1|acq(L)|2\nT1|w(V)|3\nT1|rel(L)|4\nT0|join(T1)|5\nT0|r(V)|6\n"
              .getBytes(UTF_8);
      case BASELINE -> Files.readAllBytes(RELEASE.resolve("known.txt"));
      case PAIRS -> Files.readAllBytes(RELEASE.resolve("app.pairs"));
      case SESSION -> Files.readAllBytes(RELEASE.resolve("run.session"));
      case TRACE -> Files.readAllBytes(RELEASE.resolve("run.trace"));
    };
  }

  /**
   * Parses arbitrary bytes, and fails unless the parser either accepts them or gives a short error
   * of its own that says where the fault is.
   *
   * @return true if the parser accepted the bytes
   */
  boolean check(byte[] bytes, Path directory) throws IOException {
    Path file = directory.resolve("input");
    Files.write(file, this == SESSION || this == TRACE ? withValidChecksums(bytes) : bytes);
    String error;
    try {
      error = parse(file);
    } catch (OptionException
        | SuppressionException
        | PairsFileException
        | TraceException
        | TextException e) {
      error = e.getMessage();
    }
    if (error != null
        && (!PLACE.matcher(error).find()
            || error.length() > LONGEST_MESSAGE
            || error.contains("\n"))) {
      throw new AssertionError("Not one short line that names the place: " + error);
    }
    return error == null;
  }

  /** Returns the damage that a reader reports without throwing, or null. */
  private String parse(Path file)
      throws IOException, OptionException, SuppressionException, PairsFileException {
    switch (this) {
      case OPTIONS -> OptionReader.read(Map.of(Option.CONFIG, file.toString()), name -> null);
      case SUPPRESSIONS -> Suppressions.read(List.of(file));
      case BASELINE -> Suppressions.read(new Suppressions.Sources(List.of(), file, false));
      case RULES -> RuleFiles.addTo(RuleSet.empty(), List.of(file));
      case PAIRS -> PairsFile.read(file);
      case STD -> StdReader.read(file);
      case TRACE -> BinaryTraceReader.read(file);
      case SESSION -> {
        return SessionReader.read(file).damage();
      }
    }
    return null;
  }

  /** Repairs the checksums of a container, so that changed bytes reach the record parsers. */
  private static byte[] withValidChecksums(byte[] bytes) {
    ByteBuffer file = ByteBuffer.wrap(bytes.clone());
    int at = ContainerFormat.HEADER;
    while (at + ContainerFormat.BLOCK_HEADER < bytes.length) {
      int length = file.getInt(at);
      int payload = at + ContainerFormat.BLOCK_HEADER;
      if (length <= 0 || length > bytes.length - payload) {
        break;
      }
      file.putInt(at + Integer.BYTES, ContainerFormat.crc(bytes, payload, payload + length));
      at = payload + length;
    }
    return file.array();
  }
}
