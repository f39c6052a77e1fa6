package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import programs.Meetings.Partner;
import programs.Meetings.Turn;

/** Generated programs have the same racy variables with and without the lone thread's phase. */
class LoneThreadPropertyIT {
  private static final Path TEST_CLASSES = Path.of("target/test-classes");

  /** Each line has the declarations of a variable, a write, and a conflicting access. */
  private static final String ACCESSES =
      """
      int v                                          | v = 1             | use(v)
      static long v                                  | v = 1             | v = 2
      int v                                          | v = 1             | field().getInt(this)
      int v                                          | field().setInt(this, 1) | use(v)
      int v                                          | handle().setOpaque(this, 1) | v = 2
      int v                                          | v = 1             | use(clone())
      int[] v = new int[9]                           | v[3] = 1          | use(v[3])
      int[] v = new int[500]       | for (int i = 0; i < 500; i++) v[i] = i | use(v[3])
      long[] v = new long[500]                       | Arrays.fill(v, 2) | v[3] = 1
      short[] v = new short[500]                     | v[3] = 1          | use(v.clone())
      char[] v = new char[9]       | System.arraycopy(new char[9], 0, v, 0, 9) | use(new String(v))
      int[][] v = new int[2][2]                      | v[1][1] = 1       | Arrays.deepHashCode(v)
      byte[] v = new byte[4]       | v[0] = 1 | new java.io.ByteArrayOutputStream().write(v, 0, 4)
      int[] v = new int[4] | MethodHandles.arrayElementVarHandle(int[].class).setOpaque(v, 1, 1) | v[1]++
      Map<Object, Object> v = new HashMap<>()        | v.put(1, 1)       | v.size()
      Map<Object, Object> v = new HashMap<>(Map.of(1, 1)) | v.put(1, 2)  | v.get(1)
      Map<Object, Object> v = new TreeMap<>(); Set<Object> w = v.keySet() | v.put(1, 1) | w.contains(1)
      Map<Object, Object> v = new HashMap<>(Map.of(1, 1)); Map.Entry<Object, Object> w = v.entrySet().iterator().next() | w.setValue(2) | v.get(1)
      Set<Object> v = new HashSet<>()                | v.add(1)          | v.contains(1)
      List<Object> v = new ArrayList<>()             | v.add(1)          | for (Object o : v) use(o)
      List<Object> v = new ArrayList<>(List.of(1)), w = v.subList(0, 1) | w.set(0, 2) | v.get(0)
      List<Object> v = new LinkedList<>(), w = Collections.unmodifiableList(v) | v.add(1) | w.size()
      Object[] v = {1}; List<Object> w = Arrays.asList(v) | v[0] = 2     | w.get(0)
      List<Object> v = new ArrayList<>(), w = Collections.synchronizedList(v) | w.add(1) | v.size()
      Object[] v = {1}; List<Object> w = Arrays.asList(v) | w.set(0, 2)  | use(v[0])
      StringBuilder v = new StringBuilder()          | v.append(1)       | v.length()
      ByteBuffer v = ByteBuffer.allocate(8)          | v.put((byte) 1)   | v.position()
      byte[] v = new byte[8]; ByteBuffer w = ByteBuffer.wrap(v) | v[0] = 1 | w.get(0)
      ByteBuffer v = ByteBuffer.allocateDirect(8), w = v.duplicate() | v.putInt(0, 1) | w.getInt(0)
      """;

  private static final String CASE =
      """
      class NAME implements Cloneable {
        DECLARATIONS;
        void mine() throws Throwable { MINE; }
        void theirs() throws Throwable { THEIRS; }
        static void use(Object o) {}
        java.lang.reflect.Field field() throws Exception { return getClass().getDeclaredField("v"); }
        VarHandle handle() throws Exception { return MethodHandles.lookup().unreflectVarHandle(field()); }
        void run() throws Throwable { Meetings.meet(HOW, this::mine, this::theirs); }
      }
      """;

  private record Case(Turn turn, String declarations, String mine, String theirs) {}

  @TempDir Path directory;

  @Test
  void aSampleOfAccessesKeepsItsRaces() throws IOException {
    check(Jdk.running(), 1, 30);
  }

  @Test
  @Tag("full")
  void everyAccessKeepsItsRacesInEveryOrder() throws IOException {
    long seed = Long.getLong("redflag.seed", 2);
    for (Jdk jdk : Jdk.all()) {
      check(jdk, seed++, Integer.MAX_VALUE);
    }
  }

  private static List<Case> shuffledCases(Random random) {
    List<Case> cases = new ArrayList<>();
    for (String line : ACCESSES.lines().toList()) {
      String[] parts = line.split("\\|", -1);
      for (Turn turn : Turn.values()) {
        cases.add(new Case(turn, parts[0], parts[1], parts[2]));
        cases.add(new Case(turn, parts[0], parts[2], parts[1]));
      }
    }
    Collections.shuffle(cases, random);
    return cases;
  }

  private void check(Jdk jdk, long seed, int limit) throws IOException {
    Random random = new Random(seed);
    Map<String, String> sources = new TreeMap<>();
    List<String> racy = new ArrayList<>();
    for (Case c : shuffledCases(random).stream().limit(limit).toList()) {
      String name = "Case" + (1000 + sources.size());
      Partner partner = List.of(Partner.values()).get(random.nextInt(Partner.values().length));
      sources.put(
          name,
          CASE.replace("NAME", name)
              .replace("DECLARATIONS", c.declarations())
              .replace("MINE", c.mine())
              .replace("THEIRS", c.theirs())
              .replace("HOW", "Meetings.Partner." + partner + ", Meetings.Turn." + c.turn()));
      if (c.turn() != Turn.BEFORE_LAUNCH) {
        racy.add(name);
      }
    }
    compile(sources);
    List<Findings.Finding> with = run(jdk, "on");
    List<Findings.Finding> without = run(jdk, "no-single-thread");
    assertThat(sources.keySet())
        .allSatisfy(
            name -> {
              String shown = "seed " + seed + " on " + jdk + "\n" + sources.get(name);
              Set<String> expected = variablesOf(name, without);
              assertThat(!expected.isEmpty()).as(shown).isEqualTo(racy.contains(name));
              assertThat(variablesOf(name, with)).as(shown).isEqualTo(expected);
            });
  }

  private void compile(Map<String, String> sources) throws IOException {
    StringBuilder text =
        new StringBuilder(
            """
            import java.lang.invoke.*; import java.nio.*; import java.util.*; import programs.Meetings;
            public class Generated { public static void main(String[] args) throws Throwable {
            """);
    sources
        .keySet()
        .forEach(name -> text.append("Meetings.work(true); new " + name + "().run();\n"));
    text.append("System.out.print(dev.redflag.runtime.lone.LoneThread.restarts()); }}\n");
    sources.values().forEach(text::append);
    Path file = Files.writeString(directory.resolve("Generated.java"), text);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "--release", "17", "-proc:none", file.toString()))
        .isZero();
  }

  private List<Findings.Finding> run(Jdk jdk, String prune) {
    Path json = directory.resolve(prune + ".json");
    Outcome outcome =
        ForkedJvm.of(jdk)
            .agent(ForkedJvm.agentJar(), "json=" + json, "prune=" + prune)
            // The phase reads object headers, so their newest layout is tested too.
            .option(
                jdk.feature() >= 25 ? new String[] {"-XX:+UseCompactObjectHeaders"} : new String[0])
            .classPath(directory, TEST_CLASSES)
            .run("Generated");
    // If the phase can still begin at the end, each meeting has waited for it.
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualTo(String.valueOf(prune.equals("on")));
    return Findings.read(json).findings();
  }

  private static Set<String> variablesOf(String name, List<Findings.Finding> findings) {
    Set<String> variables = new TreeSet<>();
    findings.stream().filter(f -> f.isOf(name)).forEach(f -> variables.add(f.variable()));
    return variables;
  }
}
