package dev.redflag.analysis.finding;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The names by which suppressions and baselines refer to a finding. */
@NullMarked
public final class FindingNames {
  private FindingNames() {}

  static List<String> of(Finding finding, NameKind kind) {
    // Accepting the races on a variable does not accept other problems.
    boolean isRace = finding.kind().isRace();
    String variable = finding.variable();
    String jar = finding.context().jar();
    return switch (kind) {
      case FIELD -> isRace ? List.of(variable, NormalizedNames.className(variable)) : List.of();
      case OBJECT -> isRace ? objects(finding) : List.of();
      case CLASS -> isRace ? List.of(declaringClass(finding)) : List.of();
      case RACE -> isRace ? inBothOrders(finding) : List.of();
      case DEPENDENCY -> (finding.isInDependency() && jar != null) ? List.of(jar) : List.of();
      case METHOD -> methods(finding);
      case DEADLOCK, ATOMICITY ->
          (!isRace && kind == kindOfProblem(finding))
              ? List.of(ScheduleFindings.name(finding))
              : List.of();
      case FINDING -> List.of(finding.id());
      case ANNOTATION -> Elements.of(finding);
      default -> List.of();
    };
  }

  private static List<String> objects(Finding finding) {
    List<String> names =
        new ArrayList<>(ObjectNames.apply(finding) ? ObjectNames.covering(finding) : List.of());
    FindingContext.Owner owner = finding.context().owner();
    if (owner != null) {
      names.add(owner.name());
    }
    return names;
  }

  static List<Result.BaselineLine> baselineLines(Finding finding) {
    String jar = finding.context().jar();
    if (finding.isInDependency() && jar != null) {
      return List.of(new Result.BaselineLine(NameKind.DEPENDENCY, jar));
    } else if (!finding.kind().isRace()) {
      return List.of(
          new Result.BaselineLine(kindOfProblem(finding), ScheduleFindings.name(finding)));
    } else if (ObjectNames.apply(finding)) {
      return ObjectNames.recorded(finding).stream()
          .map(name -> new Result.BaselineLine(NameKind.OBJECT, name))
          .toList();
    }
    return List.of(
        new Result.BaselineLine(NameKind.FIELD, NormalizedNames.className(finding.variable())));
  }

  private static NameKind kindOfProblem(Finding finding) {
    return finding.kind() == Finding.Kind.DEADLOCK ? NameKind.DEADLOCK : NameKind.ATOMICITY;
  }

  private static List<String> methods(Finding finding) {
    List<String> names = new ArrayList<>(ScheduleFindings.methods(finding));
    for (FindingAccess access : finding.accesses()) {
      if (!access.stack().isEmpty()) {
        names.add(Frames.method(access.stack().get(0)));
        names.add(NormalizedNames.place(access));
      }
    }
    return names;
  }

  private static List<String> inBothOrders(Finding finding) {
    List<String> names = raceNames(finding).stream().map(NameKind::withDots).toList();
    return List.of(
        String.join(" ", names), String.join(" ", names.get(0), names.get(2), names.get(1)));
  }

  /** Returns the variable and the two methods of a finding, the methods in alphabetical order. */
  public static List<String> raceNames(Finding finding) {
    String one = NormalizedNames.place(finding.current());
    String other = NormalizedNames.place(finding.earlier());
    String variable = NormalizedNames.className(finding.variable());
    return one.compareTo(other) <= 0
        ? List.of(variable, one, other)
        : List.of(variable, other, one);
  }

  /** Returns the class that declares a field, or else the type of the array or object. */
  static String declaringClass(Finding finding) {
    String variable = finding.variable();
    return switch (finding.kind()) {
      case FIELD, STATIC -> variable.substring(0, Math.max(variable.lastIndexOf('.'), 0));
      case ARRAY, OBJECT, DEADLOCK, ATOMICITY -> variable;
    };
  }
}
