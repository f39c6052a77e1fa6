package dev.redflag.twins.roots;

import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import dev.redflag.runtime.race.SharedPath;
import dev.redflag.twins.shared.CodeRoles;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A race, and how its location is reached.
 *
 * @param step null for a static field, and if no root leads to the object
 * @param path null if no root leads to the location
 */
record LocatedRace(
    RaceRecord record, Parties parties, RootSearch.@Nullable Step step, @Nullable SharedPath path) {
  static LocatedRace of(
      RaceRecord record, Parties parties, RootSearch.@Nullable Step step, CodeRoles roles) {
    String variable = record.variable();
    if (step == null) {
      boolean isRoot = record.kind() == LocationKind.STATIC && isOfMain(variable, roles);
      return new LocatedRace(
          record, parties, null, isRoot ? new SharedPath(List.of(variable), true, variable) : null);
    }
    boolean isField = record.kind() == LocationKind.FIELD;
    List<String> fields = step.fields();
    if (fields.isEmpty()) { // A field of a shared instance is its own root.
      fields = List.of(isField ? variable : step.first().object().getClass().getName() + ".this");
    }
    String narrowest =
        Stream.concat(fields.stream(), Stream.ofNullable(isField ? variable : null))
            .filter(field -> isOfMain(field, roles))
            .reduce(fields.get(0), (outer, inner) -> inner);
    return new LocatedRace(
        record, parties, step, new SharedPath(fields, step.isStatic(), narrowest));
  }

  static boolean isOfMain(String field, CodeRoles roles) {
    return roles.isMain(field.substring(0, field.lastIndexOf('.')));
  }

  List<AccessRecord> accesses() {
    return List.of(record.current(), record.earlier());
  }

  /**
   * Returns the roots whose object is unsafe as a whole, because it races itself, or several of its
   * parts do. The elements of a collection are no parts.
   */
  static Set<String> rootsOfUnsafeObjects(List<LocatedRace> races) {
    Map<String, Set<String>> parts = new HashMap<>();
    for (LocatedRace race : races) {
      if (race.path != null && (race.step == null || race.step.passesOnlyFields())) {
        parts.computeIfAbsent(race.path.root(), root -> new HashSet<>()).add(race.path.narrowest());
      }
    }
    parts
        .entrySet()
        .removeIf(root -> root.getValue().size() < 2 && !root.getValue().contains(root.getKey()));
    return parts.keySet();
  }
}
