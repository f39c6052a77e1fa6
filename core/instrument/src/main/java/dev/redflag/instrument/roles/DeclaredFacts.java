package dev.redflag.instrument.roles;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.classfile.ClassOutlines;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;

/**
 * Looks up the {@link RoleFact facts} of annotations and supertypes. It reads class files, because
 * many of the annotations are invisible to reflection. Safe for use by several threads.
 */
public final class DeclaredFacts {
  private static final String SPRING_SCOPE = "org/springframework/context/annotation/Scope";

  final ClassOutlines outlines;
  private final Map<String, List<String>> frameworkTypes =
      Collections.synchronizedMap(new HashMap<>());

  public DeclaredFacts(ClassFiles files) {
    outlines = new ClassOutlines(files);
  }

  /** Returns the facts of the annotations of a class, which is given by its internal name. */
  public Set<RoleFact> ofClass(String type) {
    return of(outlines.outsideJdk(type).annotations);
  }

  /** Returns the facts of some annotations, and of the annotations on those. */
  public Set<RoleFact> of(List<AnnotationNode> annotations) {
    if (annotations.isEmpty()) {
      return Set.of();
    }
    Set<RoleFact> facts = EnumSet.noneOf(RoleFact.class);
    Set<String> seen = new HashSet<>();
    Deque<AnnotationNode> left = new ArrayDeque<>(annotations);
    while (!left.isEmpty()) {
      AnnotationNode annotation = left.remove();
      String type = Type.getType(annotation.desc).getInternalName();
      List<Object> values = Objects.requireNonNullElse(annotation.values, List.of());
      facts.addAll(
          type.equals(SPRING_SCOPE)
              ? ofScope(values)
              : RoleFact.ofAnnotation(type.replace('/', '.'), enumsIn(values)));
      if (seen.add(type)) {
        left.addAll(outlines.outsideJdk(type).annotations);
      }
    }
    return Collections.unmodifiableSet(facts);
  }

  private static List<String> enumsIn(List<Object> values) {
    List<String> names = new ArrayList<>();
    for (Object value : values) {
      if (value instanceof String[] constant) {
        names.add(constant[1]);
      }
    }
    return names;
  }

  /** A prototype without a proxy is shared by all callers of the singleton that holds it. */
  private static Set<RoleFact> ofScope(List<Object> values) {
    for (int i = 1; i < values.size(); i += 2) {
      if (values.get(i) instanceof String name) {
        return switch (name) {
          case "", "singleton", "application", "refresh" -> Set.of();
          case "prototype" ->
              Set.of(values.contains("proxyMode") ? RoleFact.PROXIED_SCOPE : RoleFact.NARROW_SCOPE);
          default -> Set.of(RoleFact.PROXIED_SCOPE);
        };
      }
    }
    return Set.of();
  }

  /** Returns a class and all its supertypes, the nearest first. */
  Set<String> hierarchyOf(String type) {
    Set<String> found = new LinkedHashSet<>();
    Deque<String> left = new ArrayDeque<>(List.of(type));
    while (!left.isEmpty()) {
      String next = left.remove();
      if (found.add(next)) {
        left.addAll(outlines.outsideJdk(next).supertypes);
      }
    }
    return found;
  }

  /** Returns the simple names of the frameworks' types among a class and its supertypes. */
  List<String> frameworkTypesOf(String type) {
    List<String> names = frameworkTypes.get(type);
    if (names == null) {
      names =
          hierarchyOf(type).stream()
              .filter(RoleFact.FRAMEWORK::lists)
              .map(name -> name.substring(name.lastIndexOf('/') + 1))
              .toList();
      frameworkTypes.put(type, names);
    }
    return names;
  }

  static boolean forbidsSharing(Set<RoleFact> facts) {
    return facts.contains(RoleFact.NARROW_SCOPE) || facts.contains(RoleFact.PROXIED_SCOPE);
  }
}
