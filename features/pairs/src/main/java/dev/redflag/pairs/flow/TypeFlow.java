package dev.redflag.pairs.flow;

import dev.redflag.pairs.code.ClassCode;
import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.FieldCode;
import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.flow.ReflectionUse.Feature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Computes which methods may run, in which threads, and which object types may reach each method
 * and field. Each method and field has one set of types, which is propagated along calls, reads and
 * writes until nothing changes (XTA; Tip and Palsberg, OOPSLA 2000).
 *
 * <p>All unanalyzed code, above all the JDK, is one node, {@code outside}. Array elements and
 * thrown exceptions are there too. An object that is outside may be retained, used in any thread
 * and returned anywhere. Other threads may call each of its methods that overrides a JDK method.
 *
 * <p>Add the roots, call {@link #solve}, and then query the result. Class names are internal names.
 */
@NullMarked
public final class TypeFlow {
  private final FlowGraph graph;
  private final ReflectionUse reflection;
  private final DynamicConstraints dynamics;
  private final Roots roots;
  private final Solver solver;
  private final Map<MethodCode.Call, CallTargets> targets = new HashMap<>();

  /** Creates an analysis that periodically reports its number of steps to {@code progress}. */
  public TypeFlow(ClassTable table, LongConsumer progress) {
    graph = new FlowGraph(table);
    reflection = new ReflectionUse(graph);
    ClassInitialization classes = new ClassInitialization(graph);
    CallConstraints calls = new CallConstraints(graph, classes, reflection);
    dynamics = new DynamicConstraints(graph, classes, calls, reflection);
    roots = new Roots(graph, classes, calls);
    MethodConstraints methods = new MethodConstraints(graph, classes, calls, dynamics, reflection);
    ReflectionRoots reflectionRoots = new ReflectionRoots(graph, classes, calls, roots, reflection);
    solver = new Solver(graph, methods, calls, roots, reflectionRoots, progress);
  }

  /** Adds the main method, which the main class {@code className} may inherit. */
  public void begin(String className, MethodCode main) {
    roots.addMain(className, main);
  }

  /**
   * Adds a class that unanalyzed code may instantiate through any constructor.
   *
   * @param everyMethod whether that code may also call all other methods
   */
  public void reflect(String className, boolean everyMethod) {
    roots.addInstantiatedClass(className, everyMethod);
  }

  /** Propagates until nothing changes. It may be called again after more roots are added. */
  public void solve() {
    solver.solve();
  }

  /** Returns the reachable methods. */
  public Set<MethodCode> methods() {
    return graph.methods().keySet();
  }

  /** Whether a thread other than the main thread may run a reachable method. */
  public boolean inOtherThreads(MethodCode method) {
    return graph.existingNode(method).inOthers;
  }

  /** Returns what a call may run. The result is cached, so all roots must have been solved. */
  public CallTargets targetsOf(MethodCode.Call call) {
    return targets.computeIfAbsent(call, key -> CallTargets.of(graph, key));
  }

  /** Whether reflection, a handle, {@code Unsafe} or serialization may access a field. */
  public boolean isExposed(FieldCode field) {
    return graph.areAllFieldsExposed()
        && (listsFields()
            || names(field.name())
            || (!field.isStatic() && mayBeBoth(field.owner().name(), "java/io/Serializable")));
  }

  /** Whether the code creates objects by reflection. */
  public boolean makesObjects() {
    return reflection.uses(Feature.CREATES_OBJECTS);
  }

  /** Whether the code finds methods by name or lists them. */
  public boolean findsMethods() {
    return reflection.obtainsMethods();
  }

  /** Whether the code finds fields by name. */
  public boolean findsFields() {
    return reflection.uses(Feature.FINDS_FIELDS);
  }

  /** Whether the code lists the fields of classes. */
  public boolean listsFields() {
    return reflection.uses(Feature.LISTS_FIELDS);
  }

  /** Whether the code creates method handles for fields. */
  public boolean findsFieldHandles() {
    return reflection.uses(Feature.CREATES_FIELD_HANDLES);
  }

  /** Whether a string is a constant of reachable code. */
  public boolean names(String text) {
    return reflection.hasString(text);
  }

  /** Returns the supertypes of each instantiated class of the program. */
  public List<Set<String>> programTypes() {
    List<Set<String>> found = new ArrayList<>();
    for (ObjectType type : graph.types.all()) {
      if (type.lambda() == null && graph.programClass(type.name()) != null) {
        found.add(type.supertypes());
      }
    }
    return found;
  }

  /** Whether one object may be an instance of both types. */
  public boolean mayBeBoth(String one, String other) {
    return graph.types.filter(one).meets(graph.types.filter(other));
  }

  /** Returns the methods that the JVM, the JDK or a lambda may call without a call instruction. */
  public Set<MethodCode> calledUnseen() {
    Set<Node> callees = new HashSet<>(graph.outside.calls);
    callees.addAll(graph.start.calls);
    dynamics.componentCallers().forEach(caller -> callees.addAll(caller.calls));
    graph.types.lambdaBodies().forEach(caller -> callees.addAll(caller.calls));
    Set<MethodCode> called = new HashSet<>();
    graph
        .methods()
        .forEach(
            (method, node) -> {
              if (callees.contains(node)) {
                called.add(method);
              }
            });
    return called;
  }

  /** Returns the binary names of the classes that the code names but that cannot be found. */
  public Set<String> missing() {
    return graph.missingClasses();
  }

  /** Returns the fields that may race and that {@code Object.clone} may copy. */
  public Set<FieldCode> copiedFields() {
    Set<FieldCode> copied = new LinkedHashSet<>();
    for (ObjectType type : graph.types.all()) {
      if (type.lambda() == null && type.supertypes().contains("java/lang/Cloneable")) {
        for (String name : type.supertypes()) {
          ClassCode code = graph.programClass(name);
          if (code != null) {
            code.fields().stream().filter(f -> !f.isStatic() && f.mayRace()).forEach(copied::add);
          }
        }
      }
    }
    return copied;
  }

  /** Returns the number of instantiated types. */
  public int objectTypes() {
    return graph.types.size();
  }

  /** Computes the types of the objects that several threads may reach. */
  public EscapedTypes escaped() {
    return new EscapedTypes(graph);
  }
}
