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

/** Knows which methods each method runs, including static initializers. */
@NullMarked
final class CallGraph {
  private final ClassTable table;
  private final TypeFlow flow;
  private final Map<MethodCode, Set<MethodCode>> callees = new HashMap<>();
  private final Map<MethodCode, Set<MethodCode>> callers = new HashMap<>();
  private final Map<String, List<MethodCode>> initializers = new HashMap<>();

  CallGraph(ClassTable table, TypeFlow flow) {
    this.table = table;
    this.flow = flow;
    for (MethodCode method : flow.methods()) {
      Set<MethodCode> called = findCallees(method);
      callees.put(method, called);
      called.forEach(callee -> callers.computeIfAbsent(callee, key -> new HashSet<>()).add(method));
    }
  }

  private Set<MethodCode> findCallees(MethodCode method) {
    Set<MethodCode> called = new HashSet<>();
    method.calls().forEach(call -> called.addAll(calleesOf(call)));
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
      Collection<MethodCode> roots, Map<MethodCode, Set<MethodCode>> edges) {
    Set<MethodCode> reached = new HashSet<>(roots);
    ArrayDeque<MethodCode> work = new ArrayDeque<>(reached);
    while (!work.isEmpty()) {
      for (MethodCode next : edges.getOrDefault(work.remove(), Set.of())) {
        if (reached.add(next)) {
          work.add(next);
        }
      }
    }
    return reached;
  }
}
