package dev.redflag.cli.formats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonPrimitive;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.RuleFiles;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.suppress.Baseline;
import dev.redflag.analysis.suppress.Suppression;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.happensbefore.MethodPattern;
import dev.redflag.happensbefore.Row;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.pairs.file.PairGroup;
import dev.redflag.pairs.file.PairSite;
import dev.redflag.pairs.file.Pairs;
import dev.redflag.pairs.file.PairsFile;
import dev.redflag.report.binary.SessionReader;
import dev.redflag.report.binary.SessionWriter;
import dev.redflag.report.json.JsonInput;
import dev.redflag.runtime.site.SiteName;
import dev.redflag.trace.binary.BinaryTraceReader;
import dev.redflag.trace.binary.BinaryTraceWriter;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.Names;
import dev.redflag.trace.event.Trace;
import dev.redflag.trace.std.StdReader;
import dev.redflag.trace.std.StdWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.BeforeProperty;

/** Round trips hold, and arbitrary input gives either a result or an error of Redflag's own. */
class FormatPropertiesTest {
  private static final String SEED = "1";

  private Path directory;
  private Path file;

  @BeforeProperty
  void createDirectory() throws IOException {
    directory = Files.createDirectories(Path.of("target/format-properties"));
    file = directory.resolve("file");
  }

  /** One way in which an editor may save a text. */
  record Saving(String charset, String lineEnd, String padding) {
    Path save(String text, Path to) throws IOException {
      return Files.write(
          to,
          ("\ufeff" + text.replace("\n", padding + lineEnd + padding))
              .getBytes(Charset.forName(charset)));
    }
  }

  /** Replaces some bytes at an offset with others. */
  record Edit(int offset, int removed, byte added) {}

  @Provide
  Arbitrary<Saving> savings() {
    return Combinators.combine(
            Arbitraries.of("UTF-8", "UTF-16LE", "UTF-16BE"),
            Arbitraries.of("\n", "\r\n", "\r", "\n\n"),
            Arbitraries.of("", " ", "\t", "\u00a0"))
        .as(Saving::new);
  }

  @Provide
  Arbitrary<List<Edit>> edits() {
    Arbitrary<Byte> syntax =
        Arbitraries.of(" \n#:=,;()[]|\"'\\.*@0".chars().mapToObj(c -> (byte) c).toList());
    return Combinators.combine(
            Arbitraries.integers().between(0, 4_000),
            Arbitraries.integers().between(0, 8),
            Arbitraries.oneOf(syntax, Arbitraries.bytes()))
        .as(Edit::new)
        .list()
        .ofMaxSize(4);
  }

  @Provide
  Arbitrary<String> identifiers() {
    return Arbitraries.strings().withChars("abcXYZ_é名").ofMinLength(1).ofMaxLength(8);
  }

  /** Kotlin allows all of these in the name of a method. */
  @Provide
  Arbitrary<String> methodNames() {
    return Arbitraries.strings()
        .withChars("ab é,=#'\"-")
        .ofMaxLength(8)
        .map(name -> "m" + name + "m");
  }

  @Property(seed = SEED)
  void theSamplesAreValid(@ForAll Format format) throws IOException {
    assertThat(format.check(format.sample(), directory)).isTrue();
  }

  @Property(seed = SEED, tries = 800)
  void arbitraryBytesGiveAResultOrOurError(@ForAll Format format, @ForAll byte[] bytes)
      throws IOException {
    format.check(bytes, directory);
  }

  @Property(seed = SEED, tries = 3_000)
  void editedFilesGiveAResultOrOurError(@ForAll Format format, @ForAll("edits") List<Edit> edits)
      throws IOException {
    byte[] bytes = format.sample();
    for (Edit edit : edits) {
      int at = edit.offset() % bytes.length;
      int rest = Math.min(bytes.length, at + edit.removed());
      ByteArrayOutputStream edited = new ByteArrayOutputStream();
      edited.write(bytes, 0, at);
      edited.write(edit.added());
      edited.write(bytes, rest, bytes.length - rest);
      bytes = edited.toByteArray();
    }
    format.check(bytes, directory);
  }

  @Property(seed = SEED)
  void optionsThatPropertiesWroteAreReadBack(
      @ForAll("methodNames") String name, @ForAll("savings") Saving saving) throws Exception {
    String path = "C:\\" + name + "\\races.json";
    Properties properties = new Properties();
    properties.setProperty("json", path);
    try (OutputStream out = Files.newOutputStream(file)) {
      properties.store(out, "a comment");
    }
    saving.save(Files.readString(file), file);
    assertThat(OptionReader.read(Map.of(Option.CONFIG, file.toString()), variable -> null))
        .containsEntry(Option.JSON, path);
  }

  @Property(seed = SEED)
  void suppressionsAreReadBack(
      @ForAll @Size(max = 5) List<@From("identifiers") String> names,
      @ForAll("savings") Saving saving)
      throws Exception {
    List<String> lines = names.stream().map(name -> "nomonitor Field a.*." + name).toList();
    assertThat(Suppressions.read(List.of(saving.save(String.join("\n", lines), file))).unwatched())
        .map(Suppression::toString)
        .isEqualTo(lines);
  }

  @Property(seed = SEED)
  void rulesAreReadBack(
      @ForAll("identifiers") String method,
      @ForAll @Size(max = 4) List<@From("identifiers") String> types,
      @ForAll("savings") Saving saving)
      throws Exception {
    String text = "class a.B\n" + method + "(" + String.join(", ", types) + ") : release this\n";
    assertThat(RuleFiles.addTo(RuleSet.empty(), List.of(saving.save(text, file))).rows())
        .flatMap(Row::methods)
        .containsExactly(new MethodPattern(method, String.join(",", types)));
  }

  /** Returns the sample run with another method and thread name. */
  private Run run(String method, String thread) throws IOException {
    String quoted = new JsonPrimitive("Stored." + method + "(").toString();
    String json =
        Files.readString(Path.of("src/test/resources/compat/0.1.0/run.json"))
            .replace("\"Stored.work(", quoted.substring(0, quoted.length() - 1))
            .replace("\"u\"", new JsonPrimitive(thread).toString());
    return JsonInput.read(Files.writeString(file, json));
  }

  @Property(seed = SEED)
  void aBaselineCoversItsFindings(
      @ForAll("methodNames") String method, @ForAll("savings") Saving saving) throws Exception {
    Run run = run(method, "u");
    saving.save(Baseline.of(run.findings()), file);
    Suppressions baseline = Suppressions.read(new Suppressions.Sources(List.of(), file, false));
    assertThat(run.findings()).isNotEmpty().allMatch(finding -> baseline.apply(finding).known());
  }

  @Property(seed = SEED)
  void sessionsAreReadBack(@ForAll("methodNames") String method, @ForAll String thread)
      throws IOException {
    Run run = run(method, thread);
    Path session = directory.resolve("session");
    SessionWriter.write(run, session);
    assertThat(SessionReader.read(session).run().findings())
        .containsExactlyInAnyOrderElementsOf(run.findings());
  }

  @Property(seed = SEED)
  void pairsAreReadBack(
      @ForAll @Size(max = 5) List<@From("methodNames") String> methods,
      @ForAll @IntRange(max = 65_535) int index,
      @ForAll boolean mainOnly,
      @ForAll("savings") Saving saving)
      throws Exception {
    List<PairGroup> groups = new ArrayList<>();
    for (String method : methods) {
      SiteName site = new SiteName("a.B", method, "B.kt", 1, SiteName.Kind.WRITE, index);
      groups.add(new PairGroup("a.B." + method, List.of(new PairSite(site, mainOnly))));
    }
    Pairs pairs = new Pairs("a.Main", groups);
    PairsFile.write(pairs, file);
    assertThat(PairsFile.read(saving.save(Files.readString(file), file))).isEqualTo(pairs);
  }

  /** Returns a trace in which each thread, in turn, accesses a variable of its own. */
  private static Trace trace(List<String> threads, boolean write) {
    Names names = new Names();
    List<Event> events = new ArrayList<>();
    int site = names.addSite(Names.SiteName.numbered(7));
    for (String thread : threads) {
      int object = names.addObject(Names.TracedObject.variable("v" + thread));
      events.add(new Event.Access(names.addThread(thread), write, object, 0, site));
    }
    return new Trace(names, events);
  }

  @Property(seed = SEED)
  void stdTracesAreReadBack(
      @ForAll @Size(max = 6) List<String> threads,
      @ForAll boolean write,
      @ForAll("savings") Saving saving)
      throws IOException {
    Trace trace = trace(threads, write);
    saving.save(StdWriter.write(trace, StdWriter.Encoding.EXACT), file);
    assertThat(StdReader.read(file).events()).isEqualTo(trace.events());
  }

  @Property(seed = SEED)
  void binaryTracesAreReadBack(@ForAll @Size(max = 6) List<String> threads, @ForAll boolean write)
      throws IOException {
    Trace trace = trace(threads, write);
    try (OutputStream out = Files.newOutputStream(file)) {
      BinaryTraceWriter.write(trace, out);
    }
    Trace read = BinaryTraceReader.read(file);
    assertThat(read.events()).isEqualTo(trace.events());
    assertThat(read.events()).map(event -> read.names().thread(event.thread())).isEqualTo(threads);
  }
}
