package dev.redflag.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.analysis.suppress.Suppressions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/** The rules and the limits of the scan. In a program, a comment marks each expected candidate. */
class StaticScanTest {
  private static final Path PROGRAMS = Path.of("src/test/resources/programs");
  private static final Pattern MARK =
      Pattern.compile(
          "(\\w+)(?:(?: =[^;]*)?;|\\([^()]*\\)[\\w ]*\\{)\\s*// candidate: (\\S+(?: last)?)");

  /** The highest score of a candidate that is ranked last. */
  private static final int LAST = 18;

  @TempDir Path classes;

  private void compile(Path source) {
    String processors =
        source.endsWith("Lombok.java")
            ? "--processor-path=" + System.getProperty("java.class.path")
            : "-proc:none";
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, processors, "-d", classes.toString(), source.toString()))
        .isZero();
  }

  private void compile(String members) throws IOException {
    compile(Files.writeString(classes.resolve("A.java"), "public class A { " + members + " }"));
  }

  private static Scan scan(Path path) throws Exception {
    return scan(new ScanRequest(List.of(path), List.of(), "", "", ""));
  }

  private static Scan scan(ScanRequest request) throws Exception {
    return StaticScan.run(request, Suppressions.read(List.of()), "1").scan();
  }

  private static String repeat(int count, String text) {
    return IntStream.range(0, count)
        .mapToObj(i -> text.replace("#", "" + i).replace("@", "" + (i + 1)))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Post",
        "Statics",
        "Locks",
        "Beans",
        "Libraries",
        "Incidental",
        "Lombok",
        "Tasks",
        "Starts",
        "Shapes",
        "Decidable",
        "Rows"
      })
  void findsExactlyTheMarkedVariables(String name) throws Exception {
    Path source = PROGRAMS.resolve(name + ".java");
    compile(source);
    assertThat(scan(classes).open())
        .extracting(
            c ->
                c.variable().substring(c.className().length() + 1).replaceAll("\\$.*", "")
                    + " "
                    + c.pattern().key()
                    + (c.score() <= LAST ? ", last" : ""))
        .containsExactlyInAnyOrderElementsOf(
            MARK.matcher(Files.readString(source))
                .results()
                .map(mark -> mark.group(1) + " " + mark.group(2))
                .toList());
  }

  @Test
  void showsTheWayFromThePublicMethodAndFromTheStaticField() throws Exception {
    compile(PROGRAMS.resolve("Statics.java"));
    Candidate candidate =
        scan(classes).open().stream()
            .filter(c -> c.variable().endsWith(".matcher"))
            .findFirst()
            .orElseThrow();
    assertThat(candidate.sharedThrough())
        .containsExactly("Statics$Page.CLEANER", "Statics$Blanks.matcher");
    assertThat(candidate.write().stack())
        .containsExactly(
            "Statics$Blanks.clean(Statics.java:70)", "Statics$Page.title(Statics.java:106)");
  }

  @Test
  void showsWhereATaskWasStarted() throws Exception {
    compile(
        """
        int n; public int get() { return n; }
        public void go() {
          new Thread(() -> n++).start();
        }""");
    assertThat(scan(classes).open())
        .extracting(candidate -> candidate.write().startedAt())
        .containsExactly("A.go(A.java:3)");
  }

  @Test
  void ranksRegistriesAndCachedValuesLast() throws Exception {
    compile(
        """
        static java.util.List<String> drivers = new java.util.ArrayList<>(); static String home; static int id;
        public static void register(String name) { drivers.add(name); }
        public static String home() { if (home == null) home = System.getenv("HOME"); return home; }
        public static int next() { return id++; }
        """);
    assertThat(scan(classes).open())
        .extracting(Candidate::variable)
        .containsExactly("A.id", "A.drivers", "A.home");
  }

  @Test
  void ranksAReadForADescriptionLast() throws Exception {
    compile(
        """
        private int calls, limit;
        public synchronized void set(int n) { calls = n; limit = n; }
        public synchronized int both() { return calls + limit; }
        public boolean allows(int n) { return n < limit; }
        @Override public String toString() { return "calls: " + calls; }
        """);
    assertThat(scan(classes).open())
        .extracting(c -> c.variable() + (c.score() <= LAST ? ", last" : ""))
        .containsExactly("A.limit", "A.calls, last");
  }

  @Test
  void followsLongAndRecursiveCallChains() throws Exception {
    compile(
        "static int n; public void go() { m0(); } private void m3000() { n++; go(); }"
            + repeat(3000, "private void m#() { m@(); m#(); }"));
    assertThat(scan(classes).open()).extracting(c -> c.write().entry()).containsExactly("A.go");
  }

  @Test
  void namesAMethodWithTooManyContexts() throws Exception {
    compile(
        "private static void use(int[] a) { a[0]++; }"
            + repeat(300, "static int[] f# = {1}; public void m#() { use(f#); }"));
    assertThat(scan(classes).limited()).containsExactly("A.use");
  }

  @Test
  void skipsAHugeMethodAndScansTheOthers() throws Exception {
    compile(
        "static int n; public void go() { n++; } void huge() {"
            + repeat(3000, "int v# = 0;")
            + "}");
    Scan scan = scan(classes);
    assertThat(scan.skipped()).singleElement().asString().startsWith("A.huge").contains("limit");
    assertThat(scan.open()).hasSize(1);
  }

  @Test
  void namesEachUnusableFileAndScansTheRest() throws Exception {
    compile("static int n; public void go() { n++; }");
    byte[] good = Files.readAllBytes(classes.resolve("A.class"));
    byte[] future = good.clone();
    future[7] = 124;
    ClassWriter cyclic = new ClassWriter(0);
    cyclic.visit(Opcodes.V17, 0, "Loop", null, "Loop", null);
    Path jar = classes.resolve("a.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (var file :
          new TreeMap<>(
                  Map.of(
                      "A",
                      good,
                      "Big",
                      new byte[17 << 20],
                      "Cut",
                      Arrays.copyOf(good, 40),
                      "Future",
                      future,
                      "Loop",
                      cyclic.toByteArray()))
              .entrySet()) {
        out.putNextEntry(new ZipEntry(file.getKey() + ".class"));
        out.write(file.getValue());
      }
    }
    Scan scan = scan(jar);
    assertThat(scan.open()).hasSize(1);
    assertThat(scan.skipped())
        .hasSize(4)
        .asString()
        .contains(
            "Big.class: it exceeds the limit of 16 MB",
            "Cut.class: it is damaged",
            "Future.class: it is for Java 80",
            "Loop: its supertypes form a cycle");
  }

  @Test
  void aChangedByteInOneClassNeverHidesTheCandidatesOfAnother() throws Exception {
    compile(PROGRAMS.resolve("Locks.java"));
    Random random = new Random(1);
    for (String name : List.of("Indirect", "Getters", "ReadWrite")) {
      Path file = classes.resolve("Locks$" + name + ".class");
      byte[] good = Files.readAllBytes(file);
      for (int i = 0; i < 30; i++) {
        byte[] bad = good.clone();
        bad[random.nextInt(bad.length)] = (byte) random.nextInt(i % 2 == 0 ? 256 : 32);
        Files.write(file, bad);
        assertThat(scan(classes).open())
            .extracting(Candidate::variable)
            .contains("Locks$Base.closed");
      }
      Files.write(file, good);
    }
  }

  private void writeInterface(String name, String... supertypes) throws IOException {
    ClassWriter type = new ClassWriter(0);
    int access = Opcodes.ACC_INTERFACE | Opcodes.ACC_ABSTRACT;
    type.visit(Opcodes.V17, access, name, null, "java/lang/Object", supertypes);
    Files.write(classes.resolve(name + ".class"), type.toByteArray());
  }

  /** There are 2 to the power of 60 paths from the last interface to the first. */
  @Test
  void visitsEachInterfaceOfManyDiamondsOnce() throws Exception {
    for (int i = 0; i < 90; i++) {
      writeInterface("I" + i, "I" + (i - 1), "I" + (i - 2));
    }
    assertThat(scan(classes).classes()).isEqualTo(90);
  }

  @Test
  void reportsAClassWhoseNameNoCompilerWrites() throws Exception {
    compile("static int n; public static void go() { n++; }");
    Path file = classes.resolve("A.class");
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    Files.writeString(file, text.replace("\1\0\1A", "\1\0\3(A)"), StandardCharsets.ISO_8859_1);
    assertThat(scan(classes).open()).extracting(Candidate::variable).containsExactly("(A).n");
  }

  @Test
  void readsAnnotationsFromTheClassPath(@TempDir Path library) throws Exception {
    compile(
        """
        @interface Service {} @Service @interface UseCase {}
        @UseCase public static class Desk { int n; public void go() { n++; } }
        """);
    Files.move(classes.resolve("A$UseCase.class"), library.resolve("A$UseCase.class"));
    assertThat(scan(classes).open()).isEmpty();
    assertThat(scan(new ScanRequest(List.of(classes), List.of(library), "", "", "")).open())
        .extracting(Candidate::variable)
        .containsExactly("A$Desk.n");
  }

  @Test
  void failsWithoutAClass() {
    assertThatThrownBy(() -> scan(classes)).hasMessageContaining("the scan read no class");
  }
}
