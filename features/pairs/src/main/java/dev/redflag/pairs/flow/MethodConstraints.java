package dev.redflag.pairs.flow;

import static dev.redflag.pairs.flow.ObjectTypes.OBJECT;

import dev.redflag.pairs.code.FieldCode;
import dev.redflag.pairs.code.MethodCode;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;

/** Adds the constraints of a method's instructions to the graph. */
@NullMarked
final class MethodConstraints {
  private static final String THROWABLE = "java/lang/Throwable";

  private final FlowGraph graph;
  private final ClassInitialization classes;
  private final CallConstraints calls;
  private final DynamicConstraints dynamics;
  private final ReflectionUse reflection;

  MethodConstraints(
      FlowGraph graph,
      ClassInitialization classes,
      CallConstraints calls,
      DynamicConstraints dynamics,
      ReflectionUse reflection) {
    this.graph = graph;
    this.classes = classes;
    this.calls = calls;
    this.dynamics = dynamics;
    this.reflection = reflection;
  }

  /** Adds the constraints of a method that has become reachable. */
  void add(MethodCode method) {
    Node node = graph.existingNode(method);
    for (String className : method.created()) {
      calls.addAllocation(className, node);
    }
    for (MethodCode.Access access : method.accesses()) {
      if (access.isElement()) {
        addElementAccess(access, node);
      } else {
        addFieldAccess(access, node);
      }
    }
    for (MethodCode.Call call : method.calls()) {
      calls.addCall(call, method.given(call), node);
    }
    for (MethodCode.Dynamic dynamic : method.dynamics()) {
      dynamics.addCallSite(dynamic, node);
    }
    for (Handle handle : method.handles()) {
      dynamics.addHandleCall(handle, graph.outside);
    }
    reflection.noteConstants(method);
    if (method.isThrowing()) {
      graph.addEdge(node, graph.outside, THROWABLE);
    }
    if (method.catches()) {
      graph.addEdge(graph.outside, node, THROWABLE);
    }
  }

  private void addElementAccess(MethodCode.Access access, Node node) {
    if (access.opcode() == Opcodes.AALOAD) {
      graph.addAssignment(graph.outside, node, OBJECT, access.types());
    } else if (access.opcode() == Opcodes.AASTORE) {
      graph.addAssignment(node, graph.outside, OBJECT, access.types());
    }
  }

  private void addFieldAccess(MethodCode.Access access, Node node) {
    FieldCode field = graph.table.field(access.owner(), access.name(), access.descriptor());
    if (field == null) {
      graph.noteIfMissing(access.owner());
      return;
    }
    if (field.isStatic()) {
      classes.initialize(field.owner().name(), node);
    }
    if (!field.isReference()) {
      return;
    }
    Node location = field.owner().isProgram() ? graph.node(field) : graph.outside;
    if (access.isWrite()) {
      graph.addAssignment(node, location, FlowGraph.typeOf(field), access.types());
    } else {
      graph.addEdge(location, node, OBJECT);
    }
  }
}
