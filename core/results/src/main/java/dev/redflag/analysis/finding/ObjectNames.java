package dev.redflag.analysis.finding;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The names by which an {@code Object} line refers to a racing array or object: the field that
 * holds it, {@code TYPE@CLASS} and {@code TYPE@METHOD}.
 *
 * <p>Whether the field is known depends on the two accesses, and those vary between runs. So a
 * baseline must cover an object both with and without its field. A class name covers only findings
 * without a field; otherwise it would also hide a new race on another field of that class.
 */
@NullMarked
final class ObjectNames {
  private ObjectNames() {}

  /** Returns true if a finding is about an array, an object or a root, not about one field. */
  static boolean apply(Finding finding) {
    return finding.context().object() != null
        || finding.context().root() != null
        || finding.kind() == Finding.Kind.ARRAY
        || finding.kind() == Finding.Kind.OBJECT;
  }

  /** Returns the names that cover a finding. */
  static List<String> covering(Finding finding) {
    String holder = finding.context().holder();
    List<String> names = users(finding, true);
    names.addAll(holder == null ? users(finding, false) : List.of(holder));
    if (finding.isOnWholeClass()) {
      names.add(finding.variable());
    }
    String root = finding.context().root();
    if (root != null) {
      names.add(root);
      names.add(RaceGroup.subject(finding));
      if (finding.kind() == Finding.Kind.FIELD) {
        names.add(finding.variable()); // An earlier run may have seen only this part race.
      }
    }
    return names;
  }

  /** Returns the names that a baseline records for a finding. */
  static List<String> recorded(Finding finding) {
    String shared = finding.context().sharedField();
    if (shared != null) {
      return List.of(shared);
    } else if (finding.isOnWholeClass()) {
      return List.of(finding.variable());
    }
    String holder = finding.context().holder();
    List<String> names = users(finding, holder == null);
    if (holder != null) {
      names.add(holder);
    }
    return names;
  }

  private static List<String> users(Finding finding, boolean withMethod) {
    String type = NormalizedNames.className(RaceGroup.kindOfObject(finding));
    boolean ofLibrary = !RaceGroup.kindOfObject(finding).equals(finding.variable());
    List<String> names = new ArrayList<>();
    for (FindingAccess access : finding.accesses()) {
      if (!access.stack().isEmpty()) {
        String frame = ofLibrary ? access.location() : access.stack().get(0);
        String className = Frames.className(frame);
        String method = Frames.method(frame).substring(className.length()).replaceFirst("^\\.", "");
        names.add(
            type
                + "@"
                + NormalizedNames.className(className)
                + (withMethod ? "." + NormalizedNames.method(method) : ""));
      }
    }
    return names;
  }
}
