package dev.redflag.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.pairs.file.PairGroup;
import dev.redflag.pairs.file.PairSite;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case runs its setup, and then the methods {@code one} and {@code two} in parallel. */
class AllocationSitesTest {
  private static final String FIELDS =
      """
      static volatile int[] a = new int[1], b = new int[1];
      static volatile int[][] rows = {new int[1]}, copies = new int[1][];
      static volatile String[] texts = new String[1];
      static volatile List<Object> list = newList(), other = newList();
      static volatile Map<Object, Object> map = new HashMap<>();
      static volatile Iterator<Object> iterator;
      static <T> List<T> newList() { return new ArrayList<>(4); }
      static <T> T same(T value) { return value; }
      interface Source { int[] get(); }
      static class Own extends ArrayList<Object> { void grow() { two(this); } }
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ;                              | a[0] = 1;            | b[0] = 1;
          b = a.clone();                 | a[0] = 1;            | b[0] = 1;
          b = Arrays.copyOf(a, 1);       | a[0] = 1;            | b[0] = 1;
          ;                              | rows[0][0] = 1;      | a[0] = 1;
          ;                              | int x = a[0];        | System.arraycopy(a, 0, b, 0, 1);
          ;                              | list.add(1);         | other.add(1);
          ;                              | list.add(1);         | texts[0] = null;
          other = new ArrayList<>(list); | list.add(1);         | other.add(1);
          ;                              | list.size();         | for (Object o : list) {}
          ;                              | map.get(1);          | map.get(2);
          """)
  void accessesThatCannotConflictAreNoPair(String setup, String one, String two)
      throws IOException {
    assertThat(arePaired(setup, one, two)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          b = same(a);                                   | a[0] = 1;         | b[0] = 1;
          copies = rows.clone();                         | rows[0][0] = 1;   | copies[0][0] = 1;
          System.arraycopy(rows, 0, copies, 0, 1);       | rows[0][0] = 1;   | copies[0][0] = 1;
          list.add(a); b = (int[]) list.get(0);          | a[0] = 1;         | b[0] = 1;
          list.add(a); list.toArray(copies);             | a[0] = 1;         | copies[0][0] = 1;
          Source s = () -> a; b = s.get();               | a[0] = 1;         | b[0] = 1;
          P.class.getDeclaredField("b").set(null, a);    | a[0] = 1;         | b[0] = 1;
          ;                                              | a[0] = 1;         | java.nio.IntBuffer.wrap(a).get();
          other = list.subList(0, 0);                    | list.add(1);      | other.size();
          other = Collections.unmodifiableList(list);    | list.add(1);      | other.size();
          list = Arrays.asList((Object[]) texts);        | list.get(0);      | texts[0] = null;
          ;                                              | list.add(1);      | for (Object o : list) {}
          iterator = list.iterator();                    | iterator.next();  | iterator.hasNext();
          iterator = list.iterator();                    | iterator.remove();| list.size();
          map = new LinkedHashMap<>(1, 1, true);         | map.get(1);       | map.size();
          Own own = new Own(); list = own; own.grow();   | list.add(1);      | self.size();
          """)
  void accessesThroughAliasesAreAPair(String setup, String one, String two) throws IOException {
    assertThat(arePaired(setup, one, two)).isTrue();
  }

  private boolean arePaired(String setup, String one, String two) throws IOException {
    StaticPairs.Result result =
        Program.pairs(
            folder,
            "new Thread(P::one).start(); " + setup + " two(null);",
            FIELDS,
            "static void one() { " + one + " }",
            "static void two(Own self) { " + two + " }");
    for (PairGroup group : result.pairs().groups()) {
      for (PairSite first : group.sites()) {
        if (first.name().method().equals("one")
            && group.sites().stream()
                .anyMatch(site -> site.name().method().equals("two") && first.mayRaceWith(site))) {
          return true;
        }
      }
    }
    return false;
  }
}
