package dev.redflag.pairs.threads;

import dev.redflag.pairs.code.ClassCode;
import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.flow.TypeFlow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;

/**
 * Knows which methods each method runs, including static initializers. Equal calls are one node
 * between their callers and their targets, because a large program has thousands of both for a
 * method such as {@code toString}.
 */
@NullMarked
final class CallGraph {
  private final ClassTable table;
  private final TypeFlow flow;
  private final Map<Object, List<Object>> callees = new HashMap<>();
  private final Map<Object, List<Object>> callers = new HashMap<>();
  private final Map<String, List<MethodCode>> initializers = new HashMap<>();

  CallGraph(ClassTable table, TypeFlow flow) {
    this.table = table;
    this.flow = flow;
    Set<MethodCode.Call> calls = new HashSet<>();
    for (MethodCode method : flow.methods()) {
      addEdges(method, method.calls());
      addEdges(method, findInitializersRunBy(method));
      calls.addAll(method.calls());
    }
    calls.forEach(call -> addEdges(call, calleesOf(call)));
  }

  private void addEdges(Object from, Collection<?> targets) {
    callees.computeIfAbsent(from, key -> new ArrayList<>()).addAll(targets);
    targets.forEach(to -> callers.computeIfAbsent(to, key -> new ArrayList<>()).add(from));
  }

  private Set<MethodCode> findInitializersRunBy(MethodCode method) {
    Set<MethodCode> called = new HashSet<>();
    method.created().forEach(name -> called.addAll(initializersOf(name)));
    for (MethodCode.Access access : method.accesses()) {
      if (access.opcode() == Opcodes.GETSTATIC || access.opcode() == Opcodes.PUTSTATIC) {
        called.addAll(initializersOf(access.owner()));
      }
    }
    return called;
  }

  /** Returns the program's methods that a call instruction may run. */
  Set<MethodCode> calleesOf(MethodCode.Call call) {
    Set<MethodCode> called = new HashSet<>(flow.targetsOf(call).methods());
    if (call.opcode() == Opcodes.INVOKESTATIC) {
      called.addAll(initializersOf(call.owner()));
    }
    return called;
  }

  /** Returns the static initializers that the use of a class may run. */
  List<MethodCode> initializersOf(String className) {
    return initializers.computeIfAbsent(className, this::findInitializers);
  }

  private List<MethodCode> findInitializers(String className) {
    List<MethodCode> found = new ArrayList<>();
    for (String type : table.supertypes(className)) {
      ClassCode code = table.get(type);
      MethodCode initializer = code == null ? null : code.method("<clinit>()V");
      if (initializer != null && flow.methods().contains(initializer)) {
        found.add(initializer);
      }
    }
    return found;
  }

  /** Returns some methods and everything that may run them. */
  Set<MethodCode> callersOf(Collection<MethodCode> methods) {
    return closure(methods, callers);
  }

  /** Returns some methods and everything that they may run. */
  Set<MethodCode> reachableFrom(Collection<MethodCode> roots) {
    return closure(roots, callees);
  }

  private static Set<MethodCode> closure(
      Collection<MethodCode> roots, Map<Object, List<Object>> edges) {
    Set<MethodCode> methods = new HashSet<>();
    Set<Object> reached = new HashSet<>(roots);
    ArrayDeque<Object> work = new ArrayDeque<>(reached);
    while (!work.isEmpty()) {
      Object node = work.remove();
      if (node instanceof MethodCode method) {
        methods.add(method);
      }
      for (Object next : edges.getOrDefault(node, List.of())) {
        if (reached.add(next)) {
          work.add(next);
        }
      }
    }
    return methods;
  }
}
