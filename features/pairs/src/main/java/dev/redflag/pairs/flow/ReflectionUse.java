package dev.redflag.pairs.flow;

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

  /** Classes whose methods access fields without a field instruction. */
  private static final Set<String> FIELD_ACCESSORS =
      Set.of(
          "java/lang/reflect/Field",
          "java/lang/invoke/VarHandle",
          "java/util/concurrent/atomic/AtomicReferenceFieldUpdater",
          "java/io/ObjectInputStream",
          "java/io/ObjectOutputStream",
          "sun/misc/Unsafe",
          "java/beans/Introspector");

  private static final Set<String> BEAN_CLASSES =
      Set.of(
          "java/beans/Introspector",
          "java/beans/PropertyDescriptor",
          "java/beans/IndexedPropertyDescriptor",
          "java/beans/EventHandler",
          "java/beans/Statement",
          "java/beans/Expression",
          "java/beans/XMLDecoder",
          "java/beans/XMLEncoder");

  private static final Set<String> FIELD_HANDLE_FACTORIES =
      Set.of(
          "findGetter",
          "findSetter",
          "findStaticGetter",
          "findStaticSetter",
          "unreflectGetter",
          "unreflectSetter");

  private static final Set<String> OBJECT_CREATORS =
      Set.of(
          "newInstance",
          "findConstructor",
          "unreflectConstructor",
          "forName",
          "loadClass",
          "ensureInitialized");

  private static final Set<String> METHOD_FINDERS =
      Set.of("getMethod", "getDeclaredMethod", "findVirtual", "findStatic", "findSpecial", "bind");

  /** Methods that can return or call any method of a class. */
  private static final Set<String> METHOD_LISTERS =
      Set.of("getMethods", "getDeclaredMethods", "invokeDefault", "unreflectSpecial");

  private static final Set<String> FIELD_FINDERS =
      Set.of(
          "getField",
          "getDeclaredField",
          "findVarHandle",
          "findStaticVarHandle",
          "findGetter",
          "findSetter",
          "findStaticGetter",
          "findStaticSetter");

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
    if (FIELD_ACCESSORS.contains(owner)
        || (owner.equals(LOOKUP) && FIELD_HANDLE_FACTORIES.contains(method))) {
      graph.exposeAllFields();
    }
    noteIf(BEAN_CLASSES.contains(owner), Feature.INTROSPECTS_BEANS);
    noteIf(method.equals("getRecordComponents"), Feature.LISTS_RECORD_COMPONENTS);
    noteIf(
        STREAM_READERS.contains(method) && owner.startsWith("java/io/Object"),
        Feature.DESERIALIZES);
    noteIf(
        method.equals("toMethodHandle") || method.equals("varHandleInvoker"),
        Feature.CREATES_FIELD_HANDLES);
    if (isReflectionClass(owner)) {
      noteIf(OBJECT_CREATORS.contains(method), Feature.CREATES_OBJECTS);
      noteIf(METHOD_FINDERS.contains(method), Feature.FINDS_METHODS);
      noteIf(METHOD_LISTERS.contains(method), Feature.LISTS_METHODS);
      noteIf(FIELD_FINDERS.contains(method), Feature.FINDS_FIELDS);
      noteIf(FIELD_LISTERS.contains(method), Feature.LISTS_FIELDS);
      noteIf(FIELD_HANDLE_FACTORIES.contains(method), Feature.CREATES_FIELD_HANDLES);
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
