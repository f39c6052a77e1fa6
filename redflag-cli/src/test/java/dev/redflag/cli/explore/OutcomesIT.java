package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On random programs, exploration finds exactly the outcomes of an exhaustive search. */
@Tag("full")
class OutcomesIT {
  @TempDir Path directory;

  @Test
  void theOutcomesEqualThoseOfTheModel() throws IOException {
    Random random = new Random(7);
    Set<String> programs = new TreeSet<>();
    Set<String> expected = new TreeSet<>();
    while (programs.size() < 8) {
      String[] threads = new String[2 + programs.size() % 2];
      for (int i = 0; i < threads.length; i++) {
        StringBuilder code = new StringBuilder();
        random.ints(5 - threads.length, 0, 4).forEach(op -> code.append("abAB".charAt(op)));
        threads[i] = (random.nextBoolean() ? code.insert(random.nextInt(2), 'L') : code).toString();
      }
      String program = String.join(".", threads);
      programs.add(program);
      search(program, threads, ".".repeat(threads.length - 1).split("\\.", -1), "00", -1, expected);
    }
    Exploring.compile(directory);
    Outcome outcome =
        new Exploring(Jdk.running(), directory, directory)
            .explore("--seed 1 --schedules 5000", "Interpreter seen " + String.join(" ", programs));
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(expected).hasSizeGreaterThan(3 * programs.size());
    assertThat(new TreeSet<>(Files.readAllLines(directory.resolve("seen")))).isEqualTo(expected);
  }

  /** Adds the outcomes of all interleavings of the remaining code. */
  private static void search(
      String program, String[] code, String[] seen, String values, int owner, Set<String> out) {
    if (String.join("", code).isEmpty()) {
      out.add(program + " " + String.join(".", seen) + " " + values);
    }
    for (int i = 0; i < code.length; i++) {
      if (code[i].isEmpty() || (code[i].startsWith("L") && owner >= 0)) {
        continue;
      }
      char op = code[i].charAt(0);
      String[] rest = code.clone();
      String[] read = seen.clone();
      StringBuilder written = new StringBuilder(values);
      rest[i] = code[i].substring(1);
      if (op >= 'a') {
        read[i] += values.charAt(op - 'a');
      } else if (op != 'L') {
        written.setCharAt(op - 'A', (char) ('1' + i));
      }
      int holder = op == 'L' ? i : owner;
      boolean releases = holder == i && rest[i].isEmpty();
      search(program, rest, read, written.toString(), releases ? -1 : holder, out);
    }
  }
}
