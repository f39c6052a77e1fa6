package dev.redflag.benchmarks.drive;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The content of a file from {@code redflag pairs}. */
@NullMarked
public record PairsFile(List<Variable> variables) {
  private static final Pattern SITE =
      Pattern.compile("(main|any) (?:\\{(\\S*)} )?(?:\\[(\\S*)] )?(.*)");

  record Variable(String name, List<Site> sites) {}

  record Site(String name, boolean mainOnly, BitSet objects, List<String> locks) {
    boolean mayRaceWith(Site other) {
      return (name.contains("#write") || other.name.contains("#write"))
          && !(mainOnly && other.mainOnly)
          && (objects.isEmpty() || other.objects.isEmpty() || objects.intersects(other.objects))
          && Collections.disjoint(locks, other.locks);
    }
  }

  /** Parses the lines of a complete file. */
  public static PairsFile parse(List<String> lines) {
    List<Variable> variables = new ArrayList<>();
    for (String line : lines.subList(2, lines.size() - 1)) {
      Matcher site = SITE.matcher(line);
      if (line.startsWith("variable ")) {
        variables.add(new Variable(line.substring("variable ".length()), new ArrayList<>()));
      } else if (site.matches() && !variables.isEmpty()) {
        variables.get(variables.size() - 1).sites().add(parseSite(site));
      }
    }
    return new PairsFile(variables);
  }

  private static Site parseSite(Matcher line) {
    BitSet objects = new BitSet();
    for (String range : line.group(2) == null ? new String[0] : line.group(2).split(",", -1)) {
      String[] bounds = range.split("-", -1);
      objects.set(Integer.parseInt(bounds[0]), Integer.parseInt(bounds[bounds.length - 1]) + 1);
    }
    List<String> locks = line.group(3) == null ? List.of() : List.of(line.group(3).split(",", -1));
    return new Site(line.group(4), line.group(1).equals("main"), objects, locks);
  }

  /** Returns whether two sites, which a comma separates, are a pair. */
  public boolean contains(String pair) {
    for (Variable variable : variables) {
      for (Site one : variable.sites()) {
        if (pair.startsWith(one.name + ",")
            && variable.sites().stream()
                .anyMatch(other -> pair.endsWith("," + other.name) && one.mayRaceWith(other))) {
          return true;
        }
      }
    }
    return false;
  }
}
