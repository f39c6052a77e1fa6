package dev.redflag.pairs.flow;

import dev.redflag.pairs.code.ClassCode;
import dev.redflag.pairs.code.FieldCode;
import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.flow.ReflectionUse.Feature;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;

/** Adds the classes and members that reflection and deserialization may reach. */
@NullMarked
final class ReflectionRoots {
  private static final String SERIALIZABLE = "java/io/Serializable";
  private static final String RECORD = "java/lang/Record";

  private final FlowGraph graph;
  private final ClassInitialization classes;
  private final CallConstraints calls;
  private final Roots roots;
  private final ReflectionUse use;
  private final Set<String> deserialized = new HashSet<>();

  ReflectionRoots(
      FlowGraph graph,
      ClassInitialization classes,
      CallConstraints calls,
      Roots roots,
      ReflectionUse use) {
    this.graph = graph;
    this.classes = classes;
    this.calls = calls;
    this.roots = roots;
    this.use = use;
  }

  /** Adds the roots that follow from the code that is reachable so far. */
  void add() {
    List<String> namedClasses = classesNamedInStrings();
    instantiate(namedClasses); // The JDK also instantiates classes by name.
    for (String literal : use.classLiterals()) {
      if (graph.programClass(literal) != null && isSubtype(literal, "java/lang/Enum")) {
        classes.initialize(literal, graph.outside); // EnumSet.allOf does this, for example.
      }
    }
    if (use.uses(Feature.DESERIALIZES)) {
      use.castTargets().forEach(this::deserialize);
      for (ObjectType type : List.copyOf(graph.types.all())) {
        if (type.lambda() == null) {
          deserialize(type.name());
        }
      }
    }
    if (use.uses(Feature.CREATES_OBJECTS)) {
      instantiate(use.classLiterals());
      instantiate(classesIn(graph.classQueries).map(ObjectType::name).toList());
    }
    if (use.obtainsMethods() || use.uses(Feature.FINDS_FIELDS) || use.uses(Feature.LISTS_FIELDS)) {
      Set<String> inspected = new LinkedHashSet<>(use.classLiterals());
      classesIn(graph.outside).forEach(type -> inspected.addAll(type.supertypes()));
      classesIn(graph.classQueries).forEach(type -> inspected.addAll(type.supertypes()));
      inspected.addAll(namedClasses);
      inspected.forEach(this::inspect);
    }
  }

  private List<String> classesNamedInStrings() {
    return use.strings().stream()
        .map(text -> text.replace('.', '/'))
        .filter(name -> isValidName(name) && graph.programClass(name) != null)
        .toList();
  }

  private static boolean isValidName(String name) {
    return !name.isEmpty()
        && !name.startsWith("/")
        && name.chars().allMatch(c -> c == '/' || Character.isJavaIdentifierPart(c));
  }

  private Stream<ObjectType> classesIn(Node node) {
    return node.types.stream().mapToObj(graph.types::get).filter(type -> type.lambda() == null);
  }

  private boolean isSubtype(String className, String supertype) {
    return graph.table.supertypes(className).contains(supertype);
  }

  private void instantiate(List<String> classNames) {
    for (String name : classNames) {
      roots.addInstantiatedClass(name, false);
    }
  }

  /** Adds the members of a class that the code may find by name or by listing them. */
  private void inspect(String className) {
    ClassCode code = graph.programClass(className);
    if (code == null) {
      return;
    }
    for (MethodCode method : code.methods()) {
      if (!method.isInitializer() && mayBeFound(code, method.name())) {
        calls.addCallFromOutside(method);
      }
    }
    for (FieldCode field : code.fields()) {
      boolean found =
          use.uses(Feature.LISTS_FIELDS)
              || (use.uses(Feature.FINDS_FIELDS) && use.hasString(field.name()));
      if (found && field.isStatic()) {
        classes.initialize(code.name(), graph.outside); // Reflective access does this (JLS 12.4.1).
      }
    }
  }

  private boolean mayBeFound(ClassCode owner, String method) {
    boolean accessor =
        method.startsWith("get") || method.startsWith("is") || method.startsWith("set");
    return use.uses(Feature.LISTS_METHODS)
        || (use.uses(Feature.FINDS_METHODS) && use.hasString(method))
        || (use.uses(Feature.INTROSPECTS_BEANS) && accessor)
        || (use.uses(Feature.LISTS_RECORD_COMPONENTS) && RECORD.equals(owner.superName()));
  }

  /** Adds a class whose instances may be read from a stream, and the types of its fields. */
  private void deserialize(String className) {
    ClassCode code = graph.programClass(className);
    if (code == null || !isSubtype(className, SERIALIZABLE) || deserialized.contains(className)) {
      return;
    }
    deserialized.add(className);
    roots.addInstanceOutside(code);
    addDeserializingConstructors(code);
    for (FieldCode field : code.fields()) {
      Type type = Type.getType(field.descriptor());
      Type element = type.getSort() == Type.ARRAY ? type.getElementType() : type;
      if (!field.isStatic() && element.getSort() == Type.OBJECT) {
        deserialize(element.getInternalName());
      }
    }
    if (code.superName() != null) {
      deserialize(code.superName());
    }
  }

  /**
   * Records and externalizable classes run their own constructors. All others run the no-argument
   * constructor of their first superclass that is not serializable.
   */
  private void addDeserializingConstructors(ClassCode code) {
    boolean own =
        RECORD.equals(code.superName()) || isSubtype(code.name(), "java/io/Externalizable");
    ClassCode constructed = code;
    while (!own && constructed != null && isSubtype(constructed.name(), SERIALIZABLE)) {
      constructed = graph.programClass(constructed.superName());
    }
    if (constructed == null) {
      return;
    }
    for (MethodCode method : constructed.methods()) {
      if (method.name().equals("<init>") && (own || method.descriptor().equals("()V"))) {
        calls.addCallFromOutside(method);
      }
    }
  }
}
