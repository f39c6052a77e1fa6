package dev.redflag.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.scan.BaseCode;
import dev.redflag.analysis.scan.Change;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.scan.change.Diff;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The option {@code since}, on a real repository. */
@Tag("full")
@Tag("gate")
class ChangeTest {
  private static final String CART = "a module/src/shop/Cart.java";
  private static final String SOURCE =
      """
      package shop;

      import java.util.*;
      import java.util.concurrent.*;

      /** A cart. */
      public class Cart {
        static int old;
        private static volatile int count;
        private final Map<String, Integer> prices =
            new ConcurrentHashMap<>();

        public static void touch() {
          old++;
        }

        public static void add() {
          count++; // counts
        }

        @Deprecated
        public synchronized int price(String item) {
          return prices.computeIfAbsent(
              item,
              name -> {
                return name.length();
              });
        }

        public int price(int id) {
          synchronized (this) {
            return id;
          }
        }

        public int unused() {
          return 0;
        }

        class Line {
          int total() {
            return 7;
          }
        }
      }
      """;

  @TempDir Path root;
  @TempDir Path classes;

  @BeforeEach
  void commit() throws Exception {
    write(CART, SOURCE);
    git("init", "-q", "-b", "main");
    git("add", ".");
    git("commit", "-q", "-m", "first");
    git("checkout", "-q", "-b", "feature");
  }

  private String git(String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                "git",
                "-c",
                "user.name=a",
                "-c",
                "user.email=a@example.invalid",
                "-c",
                "commit.gpgSign=false"));
    command.addAll(List.of(arguments));
    Process git =
        new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true).start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(git.waitFor()).as(output).isZero();
    return output;
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private Diff compileAndDiff() throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      String[] arguments =
          Stream.concat(
                  Stream.of("-g", "-proc:none", "-d", classes.toString()),
                  files.map(Path::toString).filter(name -> name.endsWith(".java")))
              .toArray(String[]::new);
      assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    }
    return Diff.since("main", root.resolve("a module"));
  }

  private Change change() throws IOException {
    return base().change();
  }

  private BaseCode base() throws IOException {
    try (Diff diff = compileAndDiff()) {
      return diff.baseOf(List.of(classes), List.of(), Path.of(System.getProperty("java.home")));
    }
  }

  private void commitAsBase() throws Exception {
    git("add", ".");
    git("commit", "-q", "-m", "base");
    git("branch", "-f", "main");
  }

  private Scan scan(boolean isLimited) throws Exception {
    try (Diff diff = compileAndDiff()) {
      return StaticScan.run(
              new ScanRequest(List.of(classes), List.of(), "", "", "", isLimited ? diff : null),
              Suppressions.read(List.of()),
              "1")
          .scan();
    }
  }

  private static String shortNames(Stream<String> names) {
    return String.join(
        " ", names.map(name -> name.replaceFirst("^shop\\.Cart.", "")).sorted().toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          'old++;'                        | 'old--;'                     | touch                  | ''
          'return 7;'                     | 'return 8;'                  | Line.total             | ''
          'name.length()'                 | 'name.hashCode()'            | lambda$price$0         | ''
          'volatile '                     | ''                           | add                    | count
          'new ConcurrentHashMap<>()'     | 'new HashMap<>()'            | <init> price           | prices
          'public synchronized'           | 'public'                     | price                  | ''
          '  @Deprecated\\n'              | ''                           | price                  | ''
          'synchronized (this) {'         | '{'                          | price                  | ''
          '    old++;\\n'                 | ''                           | touch                  | ''
          '/** A cart. */'                | '/**\\n * old count\\n */'   | ''                     | ''
          'import java.util.*;'           | 'import java.util.Map;'      | ''                     | ''
          '    old++;'                    | '\t\told ++;'                | ''                     | ''
          '  public int unused() {\\n    return 0;\\n  }\\n\\n' | ''     | ''                     | ''
          """)
  void anEditConcernsOnlyItsMembers(String before, String after, String reach, String fields)
      throws IOException {
    assertThat(SOURCE).contains(before.translateEscapes());
    write(CART, SOURCE.replace(before.translateEscapes(), after.translateEscapes()));

    Change change = change();

    assertThat(shortNames(change.reach().stream())).isEqualTo(reach);
    assertThat(shortNames(change.fields().stream())).isEqualTo(fields);
  }

  @Test
  void anOverloadIsNoPartOfTheChange() throws IOException {
    write(CART, SOURCE.replace("public synchronized", "public"));
    Change change = change();
    assertThat(change.contains("shop.Cart.price(Cart.java:23)")).isTrue();
    assertThat(change.contains("shop.Cart.price(Cart.java:32)")).isFalse();
  }

  @Test
  void theChangeHasCommitsAndNewFilesButNotWhatTheOtherBranchHasAdded() throws Exception {
    git("checkout", "-q", "main");
    write(CART, SOURCE.replace("return 7;", "return 8;"));
    git("commit", "-q", "-a", "-m", "of others");
    git("checkout", "-q", "feature");
    write(CART, SOURCE.replace("old++", "old--"));
    git("commit", "-q", "-a", "-m", "own");
    write("other/Tax.java", "package tax;\nclass Tax {\n  int rate() {\n    return 1;\n  }\n}\n");
    String before = git("status", "--short") + git("count-objects");

    assertThat(change().reach()).containsOnly("shop.Cart.touch", "tax.Tax.rate", "tax.Tax.<init>");
    assertThat(git("status", "--short") + git("count-objects")).isEqualTo(before);
  }

  @Test
  void aMovedFileHasOnlyItsEditsEvenIfGitDoesNotKnowItYet() throws IOException {
    Files.delete(root.resolve(CART));
    write(
        "a module/src/sales/Cart.java",
        SOURCE.replace("package shop", "package sales").replace("old++", "old--"));
    assertThat(change().reach()).containsOnly("sales.Cart.touch");
  }

  @Test
  void aChangedConstantChangesTheFilesThatCopyIt() throws Exception {
    write(
        "a module/src/shop/Sql.java",
        "package shop; class Sql { static final String LOCK = \" for update\"; }");
    write(
        "a module/src/shop/Queries.java",
        "package shop; class Queries { static final String READ = \"select 1\" + Sql.LOCK; }");
    write(
        "a module/src/shop/Dao.java",
        "package shop; class Dao { String read() { return Queries.READ; } int other() { return 1; } }");
    commitAsBase();
    write(
        "a module/src/shop/Sql.java",
        "package shop; class Sql { static final String LOCK = \"\"; }");

    assertThat(change().reach()).containsOnly("shop.Dao.read");
  }

  @Test
  void aChangedConstantChangesAModuleThatIsNamedBeforeItsOwn(@TempDir Path other) throws Exception {
    write("sql/Sql.java", "package sql; public class Sql { public static final int LIMIT = 1; }");
    write(CART, SOURCE.replace("return 7;", "return sql.Sql.LIMIT;"));
    commitAsBase();
    write("sql/Sql.java", "package sql; public class Sql { public static final int LIMIT = 2; }");

    try (Diff diff = compileAndDiff()) {
      Files.move(classes.resolve("sql"), other.resolve("sql"));
      assertThat(
              diff.baseOf(
                      List.of(classes, other), List.of(), Path.of(System.getProperty("java.home")))
                  .change()
                  .reach())
          .containsOnly("shop.Cart$Line.total");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "create()",
        "((java.util.function.Supplier<Object>) () -> MAP).get()",
        "new ThreadLocal<Object>() { protected Object initialValue() { return MAP; } }"
      })
  void aFieldChangesWithTheCodeThatComputesItsValue(String value) throws Exception {
    String cache =
        "package shop; class Cache { static Object all = "
            + value
            + "; static Object create() { return MAP; } Object get() { return all; } }";
    write("a module/src/shop/Cache.java", cache.replace("MAP", "new java.util.Hashtable<>()"));
    commitAsBase();
    write("a module/src/shop/Cache.java", cache.replace("MAP", "new java.util.HashMap<>()"));

    assertThat(change().reach()).contains("shop.Cache.get");
  }

  @Test
  void theBaseCompilesWithAClassThatTheChangeDeletes() throws Exception {
    write(
        "a module/src/shop/Old.java", "package shop; class Old { static int one() { return 1; } }");
    write(CART, SOURCE.replace("return 7;", "return Old.one();"));
    commitAsBase();
    Files.delete(root.resolve("a module/src/shop/Old.java"));
    write(CART, SOURCE);

    BaseCode base = base();

    assertThat(base.obstacle()).isNull();
    assertThat(change().reach()).containsOnly("shop.Cart$Line.total");
  }

  @Test
  void withoutABaseEveryMemberOfAChangedFileIsNewAndNothingIsOlder() throws Exception {
    write(CART, SOURCE.replace("return 7;", "return Gone.seven();"));
    commitAsBase();
    write(CART, SOURCE);

    assertThat(base().warning()).contains("Cart.java:", "cannot find symbol");
    Scan scan = scan(true);
    assertThat(scan.candidates()).extracting(Candidate::variable).contains("shop.Cart.old");
    assertThat(scan.since().older()).isEmpty();
  }

  @Test
  void theBaseHasItsOwnResources() throws Exception {
    write("a module/src/resources/schema.sql", "unique");
    write("a module/src/resources/gone.txt", "old");
    commitAsBase();
    write("a module/src/resources/schema.sql", "any");
    Files.delete(root.resolve("a module/src/resources/gone.txt"));
    Files.writeString(classes.resolve("schema.sql"), "any");

    try (Diff diff = compileAndDiff()) {
      Path copy =
          diff.baseOf(List.of(classes), List.of(), Path.of(System.getProperty("java.home")))
              .copies()
              .get(classes);
      assertThat(copy.resolve("schema.sql")).hasContent("unique");
      assertThat(copy.resolve("gone.txt")).hasContent("old");
    }
  }

  @Test
  void aFileOutsideASparseCheckoutIsNoPartOfTheChange() throws Exception {
    write("android/Screen.java", "class Screen {}");
    git("add", ".");
    git("commit", "-q", "-m", "another project");
    git("sparse-checkout", "set", "a module");

    assertThat(base()).isEqualTo(BaseCode.UNCHANGED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          'synchronized void add'      | 'void add'           | removes synchronized from Till.add
          'synchronized void swap'     | 'void swap'          | removes synchronized from Till.swap
          'synchronized void add() { total++; }' | 'void add() { synchronized (this) { total++; } }' | ''
          'volatile '                  | ''                   | removes volatile from Till.limit
          'ConcurrentHashMap'          | 'TreeMap'            | replaces the ConcurrentHashMap in Till.items
          'total--; }'                 | '} total--;'         | moves a use of total out of the lock in Till.take
          'lock.lock(); try { total = 0; } finally { lock.unlock(); }' | 'total = 0;' | removes the lock from Till.reset
          'String name() { Random r = new Random();' | 'Random r = new Random(); String name() {' | moves the Random of Till.name from a local variable into the field r
          'total++;'                   | 'total += 2;'        | ''
          """)
  void aLostGuardIsNamed(String before, String after, String loss) throws Exception {
    String till =
        """
        package shop;
        import java.util.*;
        import java.util.concurrent.*;
        class Till {
          int total;
          volatile int limit;
          final Map<String, String> items = new ConcurrentHashMap<>();
          final java.util.concurrent.locks.Lock lock = new java.util.concurrent.locks.ReentrantLock();
          synchronized void add() { total++; }
          synchronized void swap() { synchronized (items) { total = -total; } }
          void take() { synchronized (this) { limit = 1; total--; } }
          void reset() { lock.lock(); try { total = 0; } finally { lock.unlock(); } }
          String name() { Random r = new Random(); return "" + r.nextInt(); }
        }
        """;
    write("a module/src/shop/Till.java", till);
    commitAsBase();
    write("a module/src/shop/Till.java", till.replace(before, after));

    assertThat(change().lostGuards())
        .extracting(Change.LostGuard::loss)
        .isEqualTo(loss.isEmpty() ? List.of() : List.of(loss));
  }

  @ParameterizedTest
  @ValueSource(strings = {"synchronized void point", "synchronized List<String> cached"})
  void aRemovedLockIsACandidateEvenIfTheClassHasOlderRaces(String locked) throws Exception {
    String tree =
        """
        package shop;
        import java.util.*;
        public class Tree {
          private Object pointer;
          private List<String> cache;
          public synchronized void point(Object to) { pointer = to; }
          public synchronized Object pointer() { return pointer; }
          public synchronized List<String> cached() { if (cache == null) { fill(); } return cache; }
          private void fill() { cache = List.of("a"); }
          public void append(String name) { cache = cache == null ? List.of() : List.of(name); }
        }
        """;
    write("a module/src/shop/Tree.java", tree);
    commitAsBase();
    write("a module/src/shop/Tree.java", tree.replace(locked, locked.replace("synchronized ", "")));

    assertThat(scan(true).candidates())
        .extracting(Candidate::variable)
        .containsExactly(locked.endsWith("point") ? "shop.Tree.pointer" : "shop.Tree.cache");
  }

  @Test
  void aLockThatMovesToTheCallerIsNoCandidate() throws Exception {
    String till =
        "package shop; public class Till { private int total; public %s void add() { count(); } private %s void count() { total++; } }";
    write("a module/src/shop/Till.java", till.formatted("", "synchronized"));
    commitAsBase();
    write("a module/src/shop/Till.java", till.formatted("synchronized", ""));

    assertThat(scan(true).candidates()).isEmpty();
  }

  @Test
  void aChangedFactoryReachesTheUsersOfAFieldInAnUnchangedFile() throws Exception {
    String tables = "package shop; class Tables { static Object create() { return \"a\"; } }";
    write("a module/src/shop/Tables.java", tables);
    write(
        "a module/src/shop/Rates.java",
        "package shop; class Rates { static Object all = Tables.create(); static int count; Object get() { return all; } int size() { return count; } }");
    commitAsBase();
    write("a module/src/shop/Tables.java", tables.replace("\"a\"", "\"b\""));

    assertThat(change().reach()).containsOnly("shop.Tables.create", "shop.Rates.get");
  }

  @Test
  void onlyAClassThatLosesAGuardHasHolders() throws Exception {
    String meters =
        """
        package shop;
        interface Meter {}
        class Count implements Meter { int n; synchronized void add() { n++; } }
        class Bucket { java.util.Map<String, Meter> meters; }
        class Service { Bucket bucket; }
        class Registry { static Count all; Object other; }
        """;
    write("a module/src/shop/Count.java", meters);
    commitAsBase();
    write("a module/src/shop/Count.java", meters.replace("n++", "n--"));
    assertThat(change().holders()).isEmpty();

    write("a module/src/shop/Count.java", meters.replace("synchronized ", ""));
    assertThat(change().holders()).containsOnly("shop.Bucket", "shop.Service");
  }

  @Test
  void theScanListsOnlyTheCandidatesOfTheChange() throws Exception {
    write(CART, SOURCE.replace("volatile ", ""));
    Scan scan = scan(true);
    assertThat(scan.candidates())
        .extracting(Candidate::variable)
        .containsExactly("shop.Cart.count");
    assertThat(scan.since().older()).containsExactly("shop.Cart.old");
    assertThat(scan.since().writers()).containsExactly("shop.Cart.add");
  }

  @Test
  void aHiddenCacheIsLikelyOnlyInAChange() throws Exception {
    write(
        "a module/src/shop/Caches.java",
        """
        package shop;
        import java.util.*;
        class Computing {
          final Map<String, Integer> lengths = new HashMap<>();
          public int lengthOf(String s) { return lengths.computeIfAbsent(s, String::length); }
        }
        class LookingUp {
          final Map<String, String> names = new HashMap<>();
          public String of(String s) { String n = names.get(s); if (n == null) { n = s.trim(); names.put(s, n); } return n; }
        }
        class Mutable {
          final Map<String, Integer> lengths = new HashMap<>();
          int calls;
          public int lengthOf(String s) { calls++; return lengths.computeIfAbsent(s, String::length); }
        }
        class Builder {
          final Map<String, List<String>> values = new HashMap<>();
          public Builder add(String s) { values.computeIfAbsent(s, k -> new ArrayList<>()).add(s); return this; }
        }
        class Registry {
          final Map<String, Object> all = new HashMap<>();
          public Object register(String s, Object o) { return all.containsKey(s) ? null : all.put(s, o); }
        }
        class Safe {
          final Map<String, Integer> lengths = Collections.synchronizedMap(new HashMap<>());
          public int lengthOf(String s) { return lengths.computeIfAbsent(s, String::length); }
        }
        """);

    Scan ofChange = scan(true);
    assertThat(ofChange.candidates())
        .filteredOn(cache -> !cache.isLikely())
        .extracting(Candidate::variable)
        .containsExactly("shop.Mutable.lengths");
    assertThat(ofChange.likely())
        .allMatch(
            cache ->
                cache.isLikely()
                    && cache.reason().contains("unsafe to share")
                    && cache.fix().contains("ConcurrentHashMap"))
        .extracting(Candidate::variable)
        .containsOnly("shop.Computing.lengths", "shop.LookingUp.names");
    assertThat(scan(false).candidates())
        .filteredOn(cache -> !cache.isLikely())
        .extracting(Candidate::variable)
        .contains("shop.Computing.lengths", "shop.LookingUp.names")
        .doesNotContain("shop.Mutable.lengths");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          'synchronized void add'   | 'void add'                 | total | true
          'volatile '               | ''                         | limit | false
          'ConcurrentLinkedQueue'   | 'LinkedList'               | items | true
          'ConcurrentLinkedQueue'   | 'ConcurrentLinkedDeque'    | ''    | false
          'total++;'                | 'total += 2;'              | ''    | false
          'synchronized int twice'  | 'int twice'                | ''    | false
          """)
  void removedSynchronizationIsASignOfSharing(
      String before, String after, String field, boolean isLikely) throws Exception {
    String till =
        """
        package shop;
        import java.util.*;
        import java.util.concurrent.*;
        public class Till {
          private int total;
          private int unguarded;
          private volatile int limit;
          private final Queue<String> items = new ConcurrentLinkedQueue<>();
          public synchronized void add() {
            total++;
          }
          public void setLimit(int most) { limit = most; }
          public boolean allows(int n) { return n < limit; }
          public void scan(String item) { items.add(item); }
          public void beep() { unguarded++; }
          static class Sums {
            synchronized int twice(int n) {
              return n + n;
            }
          }
        }
        """;
    write("a module/src/shop/Till.java", till);
    commitAsBase();
    write("a module/src/shop/Till.java", till.replace(before, after));

    assertThat(scan(true).candidates())
        .allMatch(each -> each.reason().contains("removes synchronization"))
        .extracting(each -> each.variable() + " " + each.isLikely())
        .isEqualTo(field.isEmpty() ? List.of() : List.of("shop.Till." + field + " " + isLikely));
  }

  @Test
  void eachObstacleHasItsAdvice(@TempDir Path other) throws Exception {
    assertThatThrownBy(() -> Diff.since("main", other))
        .hasMessageContaining("needs a Git work tree");
    assertThatThrownBy(() -> Diff.since("mian", root))
        .hasMessageContainingAll("'mian'", "git fetch");
    assertThatThrownBy(() -> Diff.since("--all", root)).hasMessageContaining("no revision");

    git("commit", "-q", "--allow-empty", "-m", "second");
    git(
        "clone",
        "-q",
        "--depth=1",
        "--no-single-branch",
        root.toUri().toString(),
        other.toString());
    assertThatThrownBy(() -> Diff.since("origin/main", other))
        .hasMessageContainingAll("no common ancestor", "fetch-depth: 0");
    assertThatThrownBy(() -> Diff.since("origin/other", other))
        .hasMessageContainingAll("no revision", "fetch-depth: 0");
  }
}
