package dev.redflag.analysis.suppress;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.NameKind;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Run;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.text.LineReader;
import dev.redflag.text.SizeLimit;
import dev.redflag.text.TextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The suppressions of a run: those of the user's files, those of a baseline, those by annotations
 * in the code, and those that are shipped for well-known libraries.
 */
public final class Suppressions {
  /** The shipped file, beside this class. */
  private static final String SHIPPED = "shipped.txt";

  /** Annotations that always cover races. */
  private static final List<Suppression> ANNOTATED =
      List.of(
          annotated("RacyByDesign"),
          annotated("RacyButBenign"),
          annotated("BenignRace"),
          annotated("LazyInit"));

  private final List<Suppression> lines = new ArrayList<>();
  private final List<Suppression> expired = new ArrayList<>();
  private final List<Suppression> unwatched = new ArrayList<>();

  /** Whether the shipped ones hold too. */
  private final boolean shipped;

  /** The annotations of the program's code. */
  private final Annotations annotations;

  private Suppressions(List<Suppression> all, boolean shipped, LocalDate today) {
    this(List.of(), shipped, element -> List.of());
    for (Suppression line : all) {
      if (line.stanza().isExpired(today)) {
        expired.add(line);
      } else {
        lines.add(line);
        if (line.unwatched()) {
          unwatched.add(line);
        }
      }
    }
  }

  private static Suppression annotated(String name) {
    Stanza stanza = new Stanza("@" + name, "the code marks the race as intentional", null, null);
    return new Suppression(NameKind.ANNOTATION, name, false, stanza);
  }

  private Suppressions(Collection<Suppression> lines, boolean shipped, Annotations annotations) {
    this.lines.addAll(lines);
    this.shipped = shipped;
    this.annotations = annotations;
  }

  /** Tells the annotations of code that a run has seen. */
  public interface Annotations {
    /**
     * The simple names of the annotations that an element bears.
     *
     * @param element a class, a field as {@code a.B.f}, or a method as {@code a.B.m()}
     */
    List<String> of(String element);
  }

  /** The shipped ones, read when the first finding asks for them. */
  private static final class Shipped {
    static final List<Suppression> LINES = shipped();
  }

  /** Where suppressions come from. */
  public record Sources(List<Path> files, Path baseline, boolean shipped) {
    public Sources {
      files = List.copyOf(files);
    }
  }

  /** Reads the user's files alone. */
  public static Suppressions read(List<Path> files) throws SuppressionException {
    return read(new Sources(files, null, false));
  }

  /** Reads all sources; an expired stanza does not hold. */
  public static Suppressions read(Sources sources) throws SuppressionException {
    return read(sources, null);
  }

  /**
   * Reads all sources as they hold on a day.
   *
   * @param day the day; null for today, which is asked for only where a stanza expires
   */
  static Suppressions read(Sources sources, LocalDate day) throws SuppressionException {
    List<Suppression> lines = new ArrayList<>();
    for (Path file : sources.files()) {
      lines.addAll(parse(file, false));
    }
    if (sources.baseline() != null) {
      Stanza known = new Stanza(Finding.BASELINE, null, null, null);
      for (Suppression line : parse(sources.baseline(), true)) {
        lines.add(new Suppression(line.kind(), line.name(), line.unwatched(), known));
      }
    }
    LocalDate today = day;
    for (Suppression line : lines) {
      if (today == null && line.stanza().expires() != null) {
        today = LocalDate.now();
      }
    }
    return new Suppressions(lines, sources.shipped(), today);
  }

  private static List<Suppression> parse(Path file, boolean isBaseline)
      throws SuppressionException {
    try (LineReader in = LineReader.open(file, SizeLimit.SETTINGS)) {
      return SuppressionFile.parse(in, isBaseline);
    } catch (TextException e) {
      throw new SuppressionException(e.getMessage());
    } catch (IOException e) {
      String what = isBaseline ? "baseline" : "suppression file";
      throw new SuppressionException(
          "cannot read the " + what + " '" + file + "'; check its path and that it is text");
    }
  }

  private static List<Suppression> shipped() {
    try (InputStream in = Suppressions.class.getResourceAsStream(SHIPPED)) {
      return SuppressionFile.parse(
          LineReader.of("shipped", new String(in.readAllBytes(), StandardCharsets.UTF_8)), false);
    } catch (IOException e) {
      throw new IllegalStateException("cannot read the built-in suppressions", e);
    }
  }

  /**
   * Whether accesses to a field are to be checked: no {@code nomonitor} line names it or its class.
   */
  public boolean watches(String className, String field) {
    for (Suppression line : unwatched) {
      if (line.names(className, field)) {
        return false;
      }
    }
    return true;
  }

  /** The methods whose accesses are not to be checked, as patterns. */
  public List<String> unwatchedMethods() {
    List<String> methods = new ArrayList<>();
    for (Suppression line : unwatched) {
      if (line.kind() == NameKind.METHOD) {
        methods.add(line.name());
      }
    }
    return methods;
  }

  /**
   * Returns what finds the sites that the user's lines and the annotations single out.
   *
   * @param hasAnnotations says whether a class, or one of its methods, has such an annotation
   */
  public ExcusedSites.Rules siteRules(Predicate<String> hasAnnotations) {
    return new SuppressedSites(lines, annotations, hasAnnotations);
  }

  /** The lines by which accesses are not even checked. */
  public List<Suppression> unwatched() {
    return unwatched;
  }

  /** The finding, marked as suppressed where a line covers it: by the first that does. */
  public Finding apply(Finding finding) {
    return finding.withSuppression(coveringId(finding));
  }

  /** Returns a run whose results are marked with what covers them. */
  public Run applyTo(Run run) {
    return run.withSuppressions(this::coveringId);
  }

  /** Returns the id of the first suppression that covers a result, or null if it is open. */
  public String coveringId(Result result) {
    Map<NameKind, List<String>> namesByKind = new EnumMap<>(NameKind.class);
    Set<String> annotated = new HashSet<>();
    for (String element : result.namesOf(NameKind.ANNOTATION)) {
      annotated.addAll(annotations.of(element));
    }
    for (Suppression line : inForce()) {
      List<String> names = namesByKind.computeIfAbsent(line.kind(), result::namesOf);
      if (line.covers(result, names)
          || (line.kind() == NameKind.ANNOTATION && annotated.contains(line.name()))) {
        return line.stanza().id();
      }
    }
    // A stored result may have been suppressed before the expiry date.
    return expiredIds().contains(result.suppression()) ? null : result.suppression();
  }

  /** Returns the id of the suppression that covers a failure of a test or a program, or null. */
  public String coveringId(Failure failure, String subject) {
    for (Suppression line : lines) {
      if (line.kind() == NameKind.FINDING && failure.idsIn(subject).contains(line.name())) {
        return line.stanza().id();
      }
    }
    return null;
  }

  /** Returns the ids of the sections that have expired. */
  public List<String> expiredIds() {
    List<String> ids = new ArrayList<>();
    for (Suppression line : expired) {
      ids.add(line.stanza().id());
    }
    return ids;
  }

  /** The simple names of the annotations that cover races. */
  public List<String> annotations() {
    List<String> names = new ArrayList<>();
    for (List<Suppression> part : List.of(lines, ANNOTATED)) {
      for (Suppression line : part) {
        if (line.kind() == NameKind.ANNOTATION) {
          names.add(line.name());
        }
      }
    }
    return names;
  }

  /** These, with what is known of the annotations of the code that runs. */
  public Suppressions knowing(Annotations of) {
    Suppressions knowing = new Suppressions(lines, shipped, of);
    knowing.expired.addAll(expired);
    knowing.unwatched.addAll(unwatched);
    return knowing;
  }

  /** All that hold: the user's, the baseline's, those by annotation, then the shipped ones. */
  private List<Suppression> inForce() {
    List<Suppression> all = new ArrayList<>(lines);
    all.addAll(ANNOTATED);
    if (shipped) {
      all.addAll(Shipped.LINES);
    }
    return all;
  }

  private static boolean isBrought(Suppression line) {
    return ANNOTATED.contains(line) || line.stanza().id().startsWith("shipped-");
  }

  /**
   * What became of each line of the user's files and of the baseline; of those that Redflag brings
   * the ones that cover a finding.
   */
  public List<SuppressionUse> uses(Collection<? extends Result> results) {
    return uses(results, false, false);
  }

  /** Returns how many results of a run each line covers. */
  public List<SuppressionUse> uses(Run run) {
    return uses(run.results(), run.scan() != null, run.rehearsals() != null);
  }

  private List<SuppressionUse> uses(
      Collection<? extends Result> results, boolean hasScanned, boolean hasRehearsed) {
    List<SuppressionUse> uses = new ArrayList<>();
    for (Suppression line : results.isEmpty() ? lines : inForce()) {
      if ((line.kind() == NameKind.CANDIDATE && !hasScanned)
          || (line.kind() == NameKind.ROWS && !hasRehearsed)) {
        continue; // This run cannot show whether the line is needed.
      }
      int matched = (int) results.stream().filter(line::covers).count();
      if (!line.unwatched() && (matched > 0 || !isBrought(line))) {
        uses.add(new SuppressionUse(line, matched, false));
      }
    }
    for (Suppression line : expired) {
      uses.add(new SuppressionUse(line, 0, true));
    }
    return uses;
  }
}
