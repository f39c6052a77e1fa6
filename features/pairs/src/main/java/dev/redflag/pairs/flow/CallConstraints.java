package dev.redflag.pairs.flow;

import static dev.redflag.pairs.flow.ObjectTypes.OBJECT;

import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.MethodCode;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Adds the constraints of calls to the graph, and resolves virtual calls as receiver types arrive.
 * A parameter named {@code given} holds the declared types of each argument at the call site, if
 * they are known.
 */
@NullMarked
final class CallConstraints {
  private final FlowGraph graph;
  private final ClassTable table;
  private final ClassInitialization classes;
  private final ReflectionUse reflection;

  CallConstraints(FlowGraph graph, ClassInitialization classes, ReflectionUse reflection) {
    this.graph = graph;
    this.table = graph.table;
    this.classes = classes;
    this.reflection = reflection;
  }

  /** Adds the allocation that precedes a constructor call. */
  void addAllocation(String className, Node caller) {
    classes.initialize(className, caller);
    if (graph.programClass(className) != null) {
      graph.addInstance(caller, className);
    }
  }

  /** Adds a call instruction. */
  void addCall(MethodCode.Call call, @Nullable List<Set<String>> given, Node caller) {
    String owner = call.owner();
    if (owner.startsWith("[")) {
      return; // This is clone() or a method of Object, and the elements are outside anyway.
    }
    MethodCode resolved = table.resolve(owner, call.signature());
    if (resolved == null) { // The class is missing, or the method is signature polymorphic.
      graph.noteIfMissing(owner);
      reflection.noteCall(owner, call.name());
      addUnanalyzedCall(call, given, caller);
      return;
    }
    if (!resolved.owner().isProgram()) {
      reflection.noteCall(resolved.owner().name(), call.name());
      if (call.signature().equals("getClass()Ljava/lang/Class;")) {
        graph.addEdge(caller, graph.classQueries, OBJECT);
      }
    }
    if (call.opcode() == Opcodes.INVOKESTATIC) {
      classes.initialize(resolved.owner().name(), caller);
      addDirectCall(resolved, call, given, caller);
    } else if (call.opcode() == Opcodes.INVOKESPECIAL) {
      MethodCode selected = resolved.isAbstract() ? table.select(owner, call.signature()) : null;
      addDirectCall(selected == null ? resolved : selected, call, given, caller);
    } else if (resolved.isPrivate()) {
      addDirectCall(resolved, call, given, caller);
    } else {
      addVirtualCall(owner, call.signature(), given, caller);
      if (!resolved.owner().isProgram()) {
        // The receiver may also be a JDK object. A program object goes outside only if it inherits
        // the method, which dispatch handles.
        passArgumentsOutside(call, given, caller);
      }
    }
  }

  private void addDirectCall(
      MethodCode target, MethodCode.Call call, @Nullable List<Set<String>> given, Node caller) {
    if (target.hasCode()) {
      link(caller, target, given);
    } else {
      addUnanalyzedCall(call, given, caller);
    }
  }

  private void addUnanalyzedCall(
      MethodCode.Call call, @Nullable List<Set<String>> given, Node caller) {
    if (call.opcode() != Opcodes.INVOKESTATIC && !call.owner().equals(OBJECT)) {
      graph.addEdge(caller, graph.outside, call.owner());
    }
    passArgumentsOutside(call, given, caller);
  }

  private void passArgumentsOutside(
      MethodCode.Call call, @Nullable List<Set<String>> given, Node caller) {
    if (!call.owner().equals(OBJECT) || call.name().equals("equals")) {
      passArgumentsAndResult(call.descriptor(), given, caller, graph.outside);
    } else if (call.name().equals("toString")) { // Object.toString calls hashCode.
      addVirtualCall(OBJECT, "hashCode()I", null, caller);
    }
  }

  /** Adds a call on all present and future objects of type {@code owner} in the caller. */
  void addVirtualCall(
      String owner, String signature, @Nullable List<Set<String>> given, Node caller) {
    Node.Dispatch call = new Node.Dispatch(graph.types.filter(owner), signature, given);
    caller.dispatches.add(call);
    dispatch(caller, call, caller.types);
  }

  /** Resolves a virtual call for those of the given types that can be its receiver. */
  void dispatch(Node caller, Node.Dispatch call, BitSet types) {
    call.receivers.of(types).stream().forEach(type -> dispatchOn(type, caller, call));
  }

  private void dispatchOn(int type, Node caller, Node.Dispatch call) {
    ObjectType receiver = graph.types.get(type);
    ObjectType.Lambda lambda = receiver.lambda();
    if (lambda != null && lambda.signatures().contains(call.signature)) {
      caller.calls.add(lambda.body());
      passOnce(call, caller, lambda.body());
      return;
    }
    MethodCode selected = receiver.select(table, call.signature);
    addTarget(type, caller, call, selected);
    if (selected != null) {
      for (MethodCode other : table.notOverridden(selected)) {
        addTarget(type, caller, call, other);
      }
    }
  }

  private void addTarget(int type, Node caller, Node.Dispatch call, @Nullable MethodCode target) {
    if (target != null && target.hasCode()) {
      Node callee = graph.node(target);
      if (call.targets.add(callee)) {
        link(caller, target, call.given);
      }
      graph.addType(callee, type);
    } else if (caller != graph.outside
        && (target == null || !target.owner().name().equals(OBJECT))) {
      graph.addType(graph.outside, type);
      passOnce(call, caller, graph.outside);
    }
  }

  private void passOnce(Node.Dispatch call, Node caller, Node callee) {
    if (call.targets.add(callee)) {
      passArgumentsAndResult(call.descriptor(), call.given, caller, callee);
    }
  }

  /** Lets unanalyzed code call a method in any thread. */
  void addCallFromOutside(MethodCode method) {
    if (!method.hasCode()) {
      return;
    }
    if (method.isStatic()) {
      classes.initialize(method.owner().name(), graph.outside);
    }
    Node callee = graph.node(method);
    callee.inMain = true;
    callee.inOthers = true;
    link(graph.outside, method, null);
  }

  /** Connects a caller to a method that has code. */
  void link(Node caller, MethodCode target, @Nullable List<Set<String>> given) {
    Node callee = graph.node(target);
    if (caller.calls.add(callee)) {
      if (!target.isStatic()) {
        graph.addEdge(caller, callee, target.owner().name());
      }
      Type result = Type.getReturnType(target.descriptor());
      if (result.getSort() == Type.OBJECT) {
        graph.addAssignment(callee, caller, result.getInternalName(), target.returned());
      }
    }
    passArguments(target.descriptor(), given, caller, callee);
  }

  /** Adds edges for the arguments and the result of a call. */
  void passArgumentsAndResult(
      String descriptor, @Nullable List<Set<String>> given, Node caller, Node callee) {
    passArguments(descriptor, given, caller, callee);
    Type result = Type.getReturnType(descriptor);
    if (result.getSort() == Type.OBJECT) {
      graph.addEdge(callee, caller, result.getInternalName());
    }
  }

  /** Adds edges for the arguments of a call. */
  void passArguments(
      String descriptor, @Nullable List<Set<String>> given, Node caller, Node callee) {
    Type[] arguments = Type.getArgumentTypes(descriptor);
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i].getSort() == Type.OBJECT) {
        graph.addAssignment(
            caller, callee, arguments[i].getInternalName(), given == null ? null : given.get(i));
      }
    }
  }
}
