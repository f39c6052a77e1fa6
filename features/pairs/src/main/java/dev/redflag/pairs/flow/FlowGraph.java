package dev.redflag.pairs.flow;

import static dev.redflag.pairs.flow.ObjectTypes.OBJECT;

import dev.redflag.pairs.code.ClassCode;
import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.FieldCode;
import dev.redflag.pairs.code.MethodCode;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * The constraint graph: one node per method and per field, and filtered edges along which object
 * types flow. The graph queues the work that each change causes, and {@link Solver} performs it.
 */
@NullMarked
final class FlowGraph {
  final ClassTable table;
  final ObjectTypes types;

  /** All code that is not analyzed. Array elements and thrown exceptions are here too. */
  final Node outside = new Node("outside");

  /** What the JVM does at startup. */
  final Node start = new Node("start");

  /** The objects on which {@code getClass} is called. */
  final Node classQueries = new Node("class queries");

  private final Map<MethodCode, Node> methods = new LinkedHashMap<>();
  private final Map<FieldCode, Node> fields = new LinkedHashMap<>();
  private final Map<String, Integer> classNumbers = new HashMap<>();
  private final Set<String> missing = new LinkedHashSet<>();

  /** Reachable methods whose constraints have not been added yet. */
  private final ArrayDeque<MethodCode> newMethods = new ArrayDeque<>();

  /** Nodes with types that have not been propagated yet. */
  private final ArrayDeque<Node> changedNodes = new ArrayDeque<>();

  private boolean allFieldsExposed;

  FlowGraph(ClassTable table) {
    this.table = table;
    this.types = new ObjectTypes(table);
    outside.inMain = true;
    outside.inOthers = true;
    start.inMain = true;
  }

  /** Returns the node of a method, and makes the method reachable. */
  Node node(MethodCode method) {
    Node node = methods.get(method);
    if (node == null) {
      node = new Node(method.toString());
      methods.put(method, node);
      newMethods.add(method);
    }
    return node;
  }

  /** Returns the node of a reference field. */
  Node node(FieldCode field) {
    Node node = fields.get(field);
    if (node == null) {
      node = new Node(field.variable());
      fields.put(field, node);
      if (allFieldsExposed) {
        expose(field);
      }
    }
    return node;
  }

  /** Returns the node of a method that is known to be reachable. */
  Node existingNode(MethodCode method) {
    return Objects.requireNonNull(methods.get(method), "the method is not reachable");
  }

  Map<MethodCode, Node> methods() {
    return Collections.unmodifiableMap(methods);
  }

  Map<FieldCode, Node> fields() {
    return Collections.unmodifiableMap(fields);
  }

  /** Returns a class if it is part of the analyzed program. */
  @Nullable ClassCode programClass(@Nullable String name) {
    ClassCode code = table.get(name);
    return code != null && code.isProgram() ? code : null;
  }

  /** Records a class that the code names, if it cannot be found. */
  void noteIfMissing(String className) {
    if (table.get(className) == null && !className.startsWith("[")) {
      missing.add(className.replace('/', '.'));
    }
  }

  Set<String> missingClasses() {
    return missing;
  }

  /** Lets unanalyzed code read and write a field. */
  void expose(FieldCode field) {
    Node node = node(field);
    addEdge(outside, node, typeOf(field));
    addEdge(node, outside, OBJECT);
  }

  /** Lets unanalyzed code read and write all present and future fields. */
  void exposeAllFields() {
    if (!allFieldsExposed) {
      allFieldsExposed = true;
      List.copyOf(fields.keySet()).forEach(this::expose);
    }
  }

  boolean areAllFieldsExposed() {
    return allFieldsExposed;
  }

  /** Returns the internal name of a field's type. No object type passes an array type's filter. */
  static String typeOf(FieldCode field) {
    return Type.getType(field.descriptor()).getInternalName();
  }

  /** Adds an edge for the subtypes of a type. */
  void addEdge(Node from, Node to, String type) {
    TypeFilter filter = types.filter(type);
    if (from != to && from.lay(to, filter)) {
      addTypes(to, filter.of(from.types));
    }
  }

  /**
   * Adds the edges for an assignment.
   *
   * @param declared the declared type at the destination
   * @param sourceTypes the declared types at the source, if they are known
   */
  void addAssignment(Node from, Node to, String declared, @Nullable Set<String> sourceTypes) {
    if (sourceTypes == null) {
      addEdge(from, to, declared);
      return;
    }
    for (String type : sourceTypes) {
      if (!type.startsWith("[")) { // Arrays are not tracked, because their elements are outside.
        addEdge(from, to, table.supertypes(type).contains(declared) ? type : declared);
      }
    }
  }

  /** Adds the instances of a class to a node. */
  void addInstance(Node node, String className) {
    Integer number = classNumbers.get(className);
    if (number == null) {
      number = types.add(new ObjectType(className, table.supertypes(className), null));
      classNumbers.put(className, number);
      MethodCode finalizer = table.select(className, "finalize()V");
      if (finalizer != null && finalizer.owner().isProgram()) {
        addType(outside, number); // The JVM retains the object, and finalizes it in another thread.
      }
    }
    addType(node, number);
  }

  /** Adds an object type to a node. */
  void addType(Node node, int type) {
    if (!node.types.get(type)) {
      enqueue(node);
      node.types.set(type);
      node.arrived.set(type);
    }
  }

  /** Adds object types to a node. The set is modified. */
  void addTypes(Node node, BitSet added) {
    added.andNot(node.types);
    if (!added.isEmpty()) {
      enqueue(node);
      node.types.or(added);
      node.arrived.or(added);
    }
  }

  private void enqueue(Node node) {
    if (node.arrived.isEmpty()) {
      changedNodes.add(node);
    }
  }

  boolean hasWork() {
    return !newMethods.isEmpty() || !changedNodes.isEmpty();
  }

  @Nullable MethodCode pollNewMethod() {
    return newMethods.poll();
  }

  Node removeChangedNode() {
    return changedNodes.remove();
  }
}
