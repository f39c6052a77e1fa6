package dev.redflag.pairs.flow;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.pairs.code.MethodCode;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Records the reflective features that reachable code uses, and the constants it could use. */
@NullMarked
final class ReflectionUse {
  /** A reflective operation. */
  enum Feature {
    /** Loads or instantiates classes that the code does not name. */
    CREATES_OBJECTS,
    FINDS_METHODS,
    LISTS_METHODS,
    /** Finds the properties of beans, and calls their accessors. */
    INTROSPECTS_BEANS,
    LISTS_RECORD_COMPONENTS,
    DESERIALIZES,
    FINDS_FIELDS,
    LISTS_FIELDS,
    CREATES_FIELD_HANDLES,
    CREATES_PROXIES
  }

  private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup";

  private static final Set<String> FIELD_LISTERS = Set.of("getFields", "getDeclaredFields");

  private static final Set<String> STREAM_READERS = Set.of("readObject", "readUnshared");

  private final FlowGraph graph;
  private final Set<Feature> features = EnumSet.noneOf(Feature.class);
  private final Set<String> strings = new LinkedHashSet<>();
  private final Set<String> classLiterals = new LinkedHashSet<>();
  private final Set<String> castTargets = new LinkedHashSet<>();

  ReflectionUse(FlowGraph graph) {
    this.graph = graph;
  }

  /** Records the constants of a reachable method. */
  void noteConstants(MethodCode method) {
    strings.addAll(method.strings());
    classLiterals.addAll(method.literals());
    castTargets.addAll(method.casts());
  }

  void noteClassLiteral(String className) {
    classLiterals.add(className);
  }

  /** Records a call of a method outside the program. */
  void noteCall(String owner, String method) {
    if (JdkFact.ACCESSES_FIELDS.holdsFor(owner)
        || (owner.equals(LOOKUP) && JdkFact.CREATES_FIELD_HANDLE.holdsFor(method))) {
      graph.exposeAllFields();
    }
    noteIf(JdkFact.INTROSPECTS_BEANS.holdsFor(owner), Feature.INTROSPECTS_BEANS);
    noteIf(method.equals("getRecordComponents"), Feature.LISTS_RECORD_COMPONENTS);
    noteIf(
        STREAM_READERS.contains(method) && owner.startsWith("java/io/Object"),
        Feature.DESERIALIZES);
    noteIf(
        method.equals("toMethodHandle") || method.equals("varHandleInvoker"),
        Feature.CREATES_FIELD_HANDLES);
    if (isReflectionClass(owner)) {
      noteIf(JdkFact.CREATES_OBJECTS.holdsFor(method), Feature.CREATES_OBJECTS);
      noteIf(JdkFact.FINDS_METHOD.holdsFor(method), Feature.FINDS_METHODS);
      noteIf(JdkFact.LISTS_METHODS.holdsFor(method), Feature.LISTS_METHODS);
      noteIf(JdkFact.FINDS_FIELD.holdsFor(method), Feature.FINDS_FIELDS);
      noteIf(FIELD_LISTERS.contains(method), Feature.LISTS_FIELDS);
      noteIf(JdkFact.CREATES_FIELD_HANDLE.holdsFor(method), Feature.CREATES_FIELD_HANDLES);
    }
    if (method.equals("newProxyInstance") && !uses(Feature.CREATES_PROXIES)) {
      features.add(Feature.CREATES_PROXIES);
      graph.addType(graph.outside, graph.types.addProxy());
    }
  }

  private static boolean isReflectionClass(String owner) {
    return owner.equals("java/lang/Class")
        || owner.equals("java/lang/ClassLoader")
        || owner.startsWith("java/lang/reflect/")
        || owner.equals(LOOKUP);
  }

  private void noteIf(boolean used, Feature feature) {
    if (used) {
      features.add(feature);
    }
  }

  boolean uses(Feature feature) {
    return features.contains(feature);
  }

  /** Whether the code obtains methods by any reflective means. */
  boolean obtainsMethods() {
    return uses(Feature.FINDS_METHODS)
        || uses(Feature.LISTS_METHODS)
        || uses(Feature.INTROSPECTS_BEANS)
        || uses(Feature.LISTS_RECORD_COMPONENTS);
  }

  /** Whether a string is a constant of reachable code. */
  boolean hasString(String text) {
    return strings.contains(text);
  }

  /** Returns a snapshot of the string constants. */
  List<String> strings() {
    return List.copyOf(strings);
  }

  /** Returns a snapshot of the internal names in class literals. */
  List<String> classLiterals() {
    return List.copyOf(classLiterals);
  }

  /** Returns a snapshot of the internal names in casts and type tests. */
  List<String> castTargets() {
    return List.copyOf(castTargets);
  }
}
