package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Size;
import dev.redflag.benchmarks.drive.PairsFile.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Pairs of a program's accesses that may race, drawn by chance: each pair is as likely as any
 * other, in either order, however often it is passed. RaceChaser's paper drew them so, of those
 * that dynamic alias analysis finds and no lock protects (section 8.2.1).
 */
final class DrawnPairs {
  /** All pairs of the code, whether it runs or not. */
  static final String CODE = "code";

  /** Pairs by which threads came to one location without a common lock. */
  static final String ALIAS = "alias";

  private static final DetectorSpec ALIASES = new DetectorSpec("alias", List.of());
  private static final String END = "end ";

  /** Draws of pairs that are none, or were drawn before, for each that is wanted. */
  private static final int TRIES = 1_000;

  private DrawnPairs() {}

  /**
   * Draws pairs for a program.
   *
   * @param root the project's directory, for the command that finds pairs
   * @param count how many; fewer where there are no more
   * @return as the agent's option takes them
   * @throws UsageException where the file of pairs is missing or is none
   */
  static List<String> of(BenchOptions options, Path root, String program, int count)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    Random random = new Random(options.seed());
    if (options.from().equals(ALIAS)) {
      List<String> all = Pairs.distinct(Fork.run(options, program, Size.QUICK, ALIASES).pairs());
      return drawn(all, count, random);
    }
    Path given = Path.of(options.from()).resolve(program + ".pairs");
    Path file = options.from().equals(CODE) ? CodePairs.file(options, root, program) : given;
    if (!Files.isReadable(file)) {
      throw new UsageException(
          "there is no file of pairs '" + file + "'; make it with redflag pairs");
    }
    return drawn(Files.readAllLines(file), file, count, random);
  }

  /** Draws of a list, each pair in an order by chance. */
  static List<String> drawn(List<String> pairs, int count, Random random) {
    List<String> left = new ArrayList<>(pairs);
    List<String> drawn = new ArrayList<>();
    while (!left.isEmpty() && drawn.size() < count) {
      String pair = left.remove(random.nextInt(left.size()));
      drawn.add(random.nextBoolean() ? pair : Pairs.turned(pair));
    }
    return drawn;
  }

  /** Pairs without order, of a site with itself too, whether they may race or not. */
  private static long pairs(List<Site> sites) {
    return sites.size() * (sites.size() + 1L) / 2;
  }

  /**
   * Draws of what is in a file of pairs. The state of the JDK's objects is left out: its accesses
   * are calls, which nobody can chase.
   *
   * @param file what messages call it
   * @throws UsageException where it is none, or not whole
   */
  static List<String> drawn(List<String> lines, Path file, int count, Random random)
      throws UsageException {
    List<List<Site>> groups = groups(lines, file);
    long total = groups.stream().mapToLong(DrawnPairs::pairs).sum();
    Set<String> drawn = new LinkedHashSet<>();
    for (long tries = (long) TRIES * count; tries > 0 && drawn.size() < count; tries--) {
      String pair = total == 0 ? null : draw(groups, total, random);
      if (pair != null && !drawn.contains(Pairs.turned(pair))) {
        drawn.add(pair);
      }
    }
    return List.copyOf(drawn);
  }

  /** One of all pairs of all groups; null where it is none that may race. */
  private static String draw(List<List<Site>> groups, long total, Random random) {
    long place = (long) (random.nextDouble() * total);
    int g = 0;
    while (place >= pairs(groups.get(g))) {
      place -= pairs(groups.get(g++));
    }
    List<Site> sites = groups.get(g);
    int i = random.nextInt(sites.size() + 1);
    int k = random.nextInt(sites.size());
    // Half a square with its diagonal, and the same turned round: they fill the rectangle.
    Site one = sites.get(i <= k ? i : sites.size() - i);
    Site other = sites.get(i <= k ? k : sites.size() - 1 - k);
    if (!one.mayRaceWith(other)) {
      return null;
    }
    return random.nextBoolean() ? one.name() + "," + other.name() : other.name() + "," + one.name();
  }

  private static List<List<Site>> groups(List<String> lines, Path file) throws UsageException {
    if (lines.size() < 2
        || !lines.get(0).matches("redflag-pairs [13]")
        || !lines.get(lines.size() - 1).startsWith(END)) {
      throw new UsageException(
          "'" + file + "' is no whole file of pairs of version 1 or 3; make it with redflag pairs");
    }
    return PairsFile.parse(lines).variables().stream()
        .filter(variable -> !variable.name().startsWith("java."))
        .map(PairsFile.Variable::sites)
        .toList();
  }
}
