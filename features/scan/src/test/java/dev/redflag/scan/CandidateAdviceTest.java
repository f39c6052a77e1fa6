package dev.redflag.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.report.text.ScanText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the scan says about one candidate: its fix, its next step, and whether it is likely. */
class CandidateAdviceTest {
  private static final String ANNOTATIONS =
      "@interface Sharable {} @interface Service {} @interface Entity {} @interface Document {}"
          + " @interface PostMapping {} @interface Async {}";

  @TempDir Path classes;

  private Candidate onlyCandidate(String mark, String members) throws Exception {
    String source =
        "import java.util.*; " + ANNOTATIONS + mark + " public class A {" + members + "}";
    Path file = Files.writeString(classes.resolve("A.java"), source);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "" + file))
        .isZero();
    ScanRequest request = new ScanRequest(List.of(classes), List.of(), "", "", "");
    List<Candidate> all =
        StaticScan.run(request, Suppressions.read(List.of()), "1").openCandidates();
    assertThat(all).hasSize(1);
    return all.get(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          use a CopyOnWriteArrayList, or guard every use | return L.contains(x);
          use a CopyOnWriteArrayList, or hold one lock around the whole loop | for (String s : L) s.trim(); return true;
          use a CopyOnWriteArrayList, or hold one lock around the whole loop | return L.stream().anyMatch(x::equals);
          hold one lock from the check | for (int i = 0; i < L.size(); i++) L.get(i); return true;
          guard each whole use | for (var i = L.iterator(); i.hasNext();) { i.next(); i.remove(); } return true;
          guard each whole use | L.clear(); return L.add(x);
          guard each whole use | return new HashSet<>(L).isEmpty();
          hold one lock from the check | return !L.isEmpty() && L.get(0) == x;
          hold one lock from the check | if (!has(x)) keep(x); return true;
          """)
  void theFixOfACollectionFollowsItsWholeUse(String fix, String body) throws Exception {
    String members =
        "private static final List<String> L = new ArrayList<>();"
            + " public static boolean keep(String x) { return L.add(x); }"
            + " private static boolean has(String x) { return L.contains(x); }"
            + (" public static boolean use(String x) {" + body + "}");
    assertThat(onlyCandidate("", members).fix()).startsWith(fix);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hold the same lock at both accesses, or make the field volatile | Properties q = new Properties(); q.put(x, x); p = q; | return p.containsKey(x);
          fill a local object | p = new Properties(); p.setProperty(x, x); | return p.containsKey(x);
          fill a local object | Properties q = new Properties(); p = q; q.put(x, x); | return p.containsKey(x);
          fill a local object | p = new Properties(); fill(x); | return p.containsKey(x);
          fill a local object | p = new Properties(); List.of(x).forEach(y -> p.put(y, y)); | return p.containsKey(x);
          guard each whole use | p = new Properties(); p.replaceAll((k, v) -> k); | return p.containsKey(x);
          hold one lock from the check | p = x.isEmpty() ? null : new Properties(); | return p != null && p.containsKey(x);
          guard each whole use | p = new Properties(); p.put(x, x); | return p.remove(x) != null;
          """)
  void theFixOfAFieldFollowsItsWholeUse(String fix, String writer, String reader) throws Exception {
    String members =
        "private Properties p = new Properties();"
            + (writer.contains("fill") ? " private void fill(String x) { p.put(x, x); }" : "")
            + (" public synchronized void reload(String x) {" + writer + "}")
            + (" public boolean admits(String x) {" + reader + "}");
    assertThat(onlyCandidate("", members).fix()).startsWith(fix);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true | A.n (static field) | '' | static int n; public static int next() { return n++; }
          true | A.l (java.util.ArrayList in a static field) | '' | static final List<A> l = new ArrayList<>(); public boolean join() { return l.add(this); }
          true | A.m (java.util.HashMap) | '' | final Map<A, A> m = new HashMap<>(); public synchronized void rent(A a) { m.put(a, a); } public synchronized void vacate(A a) { m.remove(a); } public A owner(A a) { return m.get(a); }
          true | A.n (field) | @Service | int n; public int next() { return n++; }
          false | A.n (field) | @Sharable | int n; public int next() { return n++; }
          false | A.n (field) | '' | int n; public int get() { return n; } public void go() { new Thread(() -> n++).start(); }
          false | A.v (array in a static field) | '' | static final int[] v = new int[2]; public static int next(int i) { return v[i] = i; }
          false | A.l (java.util.ArrayList in a static field) | '' | static final List<A> l = new ArrayList<>(); public static void register(A a) { l.add(a); }
          """)
  void onlyAStrongSignAndAHarmfulPatternAreLikely(
      boolean isLikely, String title, String mark, String members) throws Exception {
    Candidate candidate = onlyCandidate(mark, members);
    assertThat(ScanText.title(candidate)).isEqualTo(title);
    assertThat(candidate.isLikely()).isEqualTo(isLikely);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true | @Entity | '' | like(items.get(0));
          false | @Document | '' | like(items.get(0));
          false | @Entity | '' | like(given);
          false | @Entity | @Async | like(items.get(0));
          """)
  void rowsAreAdvisedOnlyIfARehearsalCanReachTheCounter(
      boolean isAdvised, String entity, String helper, String body) throws Exception {
    Candidate candidate =
        onlyCandidate(
            "",
            (entity + " static class Item { int likes; } List<Item> items;")
                + (helper + " public void like(Item item) { item.likes++; }")
                + (" @PostMapping public void post(Item given) {" + body + "}"));
    assertThat(candidate.isLikely()).isTrue();
    assertThat(ScanText.nextStep(candidate).contains("rows")).isEqualTo(isAdvised);
  }

  @Test
  void theNextStepNamesTheMethodOfTheWrite() throws Exception {
    Candidate candidate =
        onlyCandidate(
            "",
            "static class Tally { int n; void add() { n++; } } static final Tally T = new Tally();"
                + " public static void count() { T.add(); }");
    assertThat(ScanText.nextStep(candidate))
        .startsWith("run a test that reaches A.Tally.add, for example through A.count, with ");
  }
}
