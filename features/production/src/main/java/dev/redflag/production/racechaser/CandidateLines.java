package dev.redflag.production.racechaser;

import dev.redflag.agent.options.OptionException;
import dev.redflag.pairs.file.PairGroup;
import dev.redflag.pairs.file.PairSite;
import dev.redflag.pairs.file.Pairs;
import dev.redflag.pairs.file.PairsFile;
import dev.redflag.pairs.file.PairsFileException;
import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.runtime.site.SiteName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Limits checking to the source lines that have a site in a pairs file, as RaceTrack's static pass
 * does. It goes by line, because a coverage agent changes bytecode indices.
 */
@NullMarked
public final class CandidateLines implements SiteSelection {
  private record Line(String method, int number) {}

  private final Map<String, Set<Line>> byClass = new HashMap<>();
  private final Set<String> fields = new HashSet<>();

  private CandidateLines(Pairs pairs) {
    for (PairGroup group : pairs.groups()) {
      fields.add(group.variable().substring(group.variable().lastIndexOf('.') + 1));
      for (PairSite site : group.sites()) {
        SiteName name = site.name();
        byClass
            .computeIfAbsent(name.className(), key -> new HashSet<>())
            .add(new Line(name.method(), name.line()));
      }
    }
  }

  public static CandidateLines read(Path file) throws OptionException {
    try {
      return new CandidateLines(PairsFile.read(file));
    } catch (PairsFileException e) {
      throw new OptionException(e.getMessage());
    } catch (IOException e) {
      throw new OptionException("cannot read the pairs '" + file + "' (" + e.getMessage() + ")");
    }
  }

  @Override
  public boolean concerns(String className) {
    return byClass.containsKey(className);
  }

  /** A class that lacks a listed line has changed since the analysis, so all of it is checked. */
  @Override
  public Set<AccessSite> of(String className, List<AccessSite> accesses) {
    Set<Line> listed = byClass.getOrDefault(className, Set.of());
    Set<Line> present = accesses.stream().map(CandidateLines::lineOf).collect(Collectors.toSet());
    if (!present.containsAll(listed)) {
      return new HashSet<>(accesses);
    }
    return accesses.stream()
        .filter(access -> listed.contains(lineOf(access)))
        .collect(Collectors.toSet());
  }

  private static Line lineOf(AccessSite access) {
    return new Line(access.method(), access.line());
  }

  @Override
  public boolean choosesCalls() {
    return true;
  }

  @Override
  public boolean mayAccess(String field, String descriptor) {
    return fields.contains(field);
  }
}
