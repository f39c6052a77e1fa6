package dev.redflag.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In each case, the main thread calls {@code set}, and another thread calls {@code get}. */
class ForkJoinTest {
  private static final String MEMBERS =
      """
      static int n;
      static void set() { n = 1; }
      static void get() { System.out.println(n); }
      static void fork() { new Thread(P::get).start(); }
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "set(); fork();",
        "Thread t = new Thread(P::get); set(); t.start(); t.join(); set();",
        "for (String s : arguments) { set(); Thread t = new Thread(P::get); t.start(); t.join(); }",
        "set(); Executors.newCachedThreadPool().execute(P::get);"
      })
  void anAccessBeforeAllForksOrAfterAllJoinsIsNoCandidate(String main) throws IOException {
    assertThat(sites(main)).doesNotContain("P.n set write");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fork(); set();",
        "for (String s : arguments) { set(); fork(); }",
        "Thread t = new Thread(P::get); t.start(); t.join(1); set();",
        "Thread t = new Thread(P::get), u = new Thread(); t.start(); u.start(); u.join(); set();",
        "Thread t = new Thread(P::get); t.start(); try { t.join(); } catch (Exception e) {} set();",
        "Thread t; do { t = new Thread(P::get); t.start(); } while (Math.random() < .5); t.join(); set();",
        "Thread t = new Thread(P::fork); t.start(); t.join(); set();",
        "List.of(new Thread(P::get)).forEach(Thread::start); set();",
        "Optional.of(1).ifPresent(x -> fork()); set();",
        "class Starter { static { fork(); } } new Starter(); set();",
        "CompletableFuture.runAsync(P::get); set();"
      })
  void anAccessWhileAThreadMayRunIsACandidate(String main) throws IOException {
    assertThat(sites(main)).contains("P.n set write");
  }

  private List<String> sites(String main) throws IOException {
    return Program.sites(Program.pairs(folder, main, MEMBERS));
  }
}
