package dev.redflag.analysis.finding;

import dev.redflag.analysis.finding.FindingContext.Owner;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The findings on one variable or one shared object. They usually have one cause and one fix, so
 * the console and the HTML report show them as one entry.
 *
 * @param findings at least one, the most important first
 */
@NullMarked
public record RaceGroup(List<Finding> findings) {
  public RaceGroup {
    findings = List.copyOf(findings);
  }

  /** Groups ranked findings. New, baselined and suppressed findings never share a group. */
  public static List<RaceGroup> of(Collection<Finding> ranked) {
    Map<String, List<Finding>> groups = new LinkedHashMap<>();
    for (Finding finding : ranked) {
      groups.computeIfAbsent(key(finding), key -> new ArrayList<>()).add(finding);
    }
    return groups.values().stream().map(RaceGroup::new).toList();
  }

  /** Returns a text that is equal for the findings of one group. */
  public static String key(Finding finding) {
    Owner owner = finding.context().owner();
    String subject = owner == null ? subject(finding) : owner.name() + " " + owner.structure();
    return finding.suppressed()
        + " "
        + finding.known()
        + " "
        + finding.context().origin()
        + " "
        + (finding.kind().isRace() ? subject : finding.id());
  }

  /**
   * Returns the field that twins share, the variable, the field that holds the object, or the
   * object with its method.
   */
  public static String subject(Finding finding) {
    String shared = finding.context().sharedField();
    if (shared != null) {
      return shared;
    }
    SharedObject object = finding.context().object();
    if (finding.isOnWholeClass()) {
      return finding.variable();
    } else if (object != null) {
      return object.held() ? object.place() : kindOfObject(finding) + " in " + object.place();
    }
    return switch (finding.kind()) {
      case FIELD, STATIC -> NormalizedNames.className(finding.variable());
      case ARRAY, OBJECT, DEADLOCK, ATOMICITY -> finding.variable() + " in " + firstMethod(finding);
    };
  }

  /**
   * Returns the type of a finding's array or JDK object. For a library's object it is the jar,
   * because the class that the project calls differs between the findings on one object.
   */
  public static String kindOfObject(Finding finding) {
    String jar = finding.context().jar();
    return (jar != null && finding.context().origin() == FindingContext.Origin.PROJECT)
        ? jar
        : finding.variable();
  }

  /**
   * Says what the findings of this one's group share. Objects that no known field holds cannot be
   * distinguished, so those of one library that one method uses form one group.
   */
  public static String commonPartOf(Finding finding) {
    FindingContext context = finding.context();
    boolean isGroupedByJar =
        context.owner() == null && subject(finding).startsWith(context.jar() + " in ");
    return isGroupedByJar
        ? "objects of this library that the same method uses"
        : "the same variable or object";
  }

  private static String firstMethod(Finding finding) {
    String one = NormalizedNames.place(finding.current());
    String other = NormalizedNames.place(finding.earlier());
    return one.compareTo(other) <= 0 ? one : other;
  }

  /** Returns the object of which several variables race, or null if the group has only one. */
  public @Nullable Owner owner() {
    boolean hasSeveral = findings.stream().map(RaceGroup::subject).distinct().count() > 1;
    return hasSeveral ? findings.get(0).context().owner() : null;
  }

  /** Returns the name of what races: an object with several variables, or the one subject. */
  public String name() {
    Owner owner = owner();
    return owner == null ? subject(findings.get(0)) : owner.name();
  }

  /** Returns this group led by a finding that the console has shown, as it was shown, if any. */
  public RaceGroup asPrinted() {
    List<Finding> reordered = new ArrayList<>(findings);
    for (int i = 0; i < findings.size(); i++) {
      Finding finding = findings.get(i);
      RaceClass pattern = finding.context().printedAs();
      if (pattern != null) {
        reordered.remove(i);
        reordered.add(
            0, pattern == finding.raceClass() ? finding : finding.withClass(pattern, null));
        break;
      }
    }
    return new RaceGroup(reordered);
  }

  /** Returns the finding that stands for the group, with the tests and the cause of all of them. */
  public Finding lead() {
    Finding first = findings.get(0);
    FindingContext context = first.context();
    for (Finding other : others()) {
      context = context.withTests(other.context().tests());
      if (context.fix() == null) {
        context = context.withFix(other.context().fix());
      }
    }
    return first.withContext(context);
  }

  /** Returns the findings other than the leading one. */
  public List<Finding> others() {
    return findings.subList(1, findings.size());
  }

  /** Returns how often the races of this group occurred. */
  public long count() {
    return findings.stream().mapToLong(Finding::count).sum();
  }
}
