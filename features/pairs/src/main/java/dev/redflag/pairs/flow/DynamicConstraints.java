package dev.redflag.pairs.flow;

import static dev.redflag.pairs.flow.ObjectTypes.OBJECT;

import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.FieldCode;
import dev.redflag.pairs.code.MethodCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Adds the constraints of lambdas, other {@code invokedynamic} sites and method handles. */
@NullMarked
final class DynamicConstraints {
  /** Bootstraps that retain no argument, and call only methods of {@code Object} on them. */
  private static final Set<String> PLAIN_BOOTSTRAPS =
      Set.of("java/lang/invoke/StringConcatFactory", "java/lang/runtime/SwitchBootstraps");

  private static final List<String> OBJECT_METHODS =
      List.of("toString()Ljava/lang/String;", "hashCode()I", "equals(Ljava/lang/Object;)Z");

  private final FlowGraph graph;
  private final ClassTable table;
  private final ClassInitialization classes;
  private final CallConstraints calls;
  private final ReflectionUse reflection;
  private final List<Node> componentCallers = new ArrayList<>();

  DynamicConstraints(
      FlowGraph graph,
      ClassInitialization classes,
      CallConstraints calls,
      ReflectionUse reflection) {
    this.graph = graph;
    this.table = graph.table;
    this.classes = classes;
    this.calls = calls;
    this.reflection = reflection;
  }

  /** Returns the nodes for the calls that generated record methods make on each component. */
  List<Node> componentCallers() {
    return Collections.unmodifiableList(componentCallers);
  }

  /** Adds an {@code invokedynamic} instruction. */
  void addCallSite(MethodCode.Dynamic site, Node caller) {
    String bootstrap = site.bootstrap().getOwner();
    if (bootstrap.equals("java/lang/invoke/LambdaMetafactory")) {
      addLambda(site, caller);
    } else if (bootstrap.equals("java/lang/runtime/ObjectMethods")) {
      addRecordMethod(site, caller);
    } else if (PLAIN_BOOTSTRAPS.contains(bootstrap)) {
      addObjectMethodCalls(site, caller);
    } else {
      addUnknownBootstrap(site, caller);
    }
  }

  private void addLambda(MethodCode.Dynamic site, Node creator) {
    String name = "lambda " + graph.types.size() + " of " + creator;
    Node body = new Node(name);
    Node captured = new Node("captured by " + name);
    Handle implementation = null;
    Set<String> signatures = new HashSet<>();
    Set<String> supertypes =
        new LinkedHashSet<>(
            table.supertypes(Type.getReturnType(site.descriptor()).getInternalName()));
    for (Object argument : site.arguments()) {
      if (argument instanceof Handle handle && implementation == null) {
        implementation = handle;
      } else if (argument instanceof Type type) {
        if (type.getSort() == Type.METHOD) { // the erased type, the instantiated type, or a bridge
          signatures.add(site.name() + type.getDescriptor());
        } else if (type.getSort() == Type.OBJECT) { // a marker interface
          supertypes.addAll(table.supertypes(type.getInternalName()));
        }
      }
    }
    ObjectType.Lambda lambda = new ObjectType.Lambda(signatures, body, captured);
    int number = graph.types.add(new ObjectType(name, supertypes, lambda));
    calls.passArguments(site.descriptor(), null, creator, captured);
    graph.addEdge(captured, body, OBJECT);
    if (implementation != null) {
      addHandleCall(implementation, body);
    }
    graph.addType(creator, number);
  }

  /** A generated method of a record calls the method of the same name on each component. */
  private void addRecordMethod(MethodCode.Dynamic site, Node caller) {
    for (Object argument : site.arguments()) {
      FieldCode field = argument instanceof Handle getter ? fieldOf(getter) : null;
      if (field == null || !field.isReference()) {
        continue;
      }
      Node component = new Node("component " + field.variable());
      componentCallers.add(component);
      caller.calls.add(component);
      graph.addEdge(graph.node(field), component, OBJECT);
      for (String signature : OBJECT_METHODS) {
        if (signature.startsWith(site.name() + '(')) {
          String descriptor = signature.substring(site.name().length());
          MethodCode.Call call =
              new MethodCode.Call(
                  Opcodes.INVOKEVIRTUAL, FlowGraph.typeOf(field), site.name(), descriptor);
          calls.addCall(call, null, component);
        }
      }
    }
  }

  private void addObjectMethodCalls(MethodCode.Dynamic site, Node caller) {
    for (Type argument : Type.getArgumentTypes(site.descriptor())) {
      if (argument.getSort() == Type.OBJECT) {
        for (String signature : OBJECT_METHODS) {
          calls.addVirtualCall(argument.getInternalName(), signature, null, caller);
        }
      }
    }
  }

  private void addUnknownBootstrap(MethodCode.Dynamic site, Node caller) {
    calls.passArgumentsAndResult(site.descriptor(), null, caller, graph.outside);
    addHandleCall(site.bootstrap(), graph.outside);
    for (Object argument : site.arguments()) {
      if (argument instanceof Handle handle) {
        addHandleCall(handle, graph.outside);
      } else if (argument instanceof Type type && type.getSort() == Type.OBJECT) {
        reflection.noteClassLiteral(type.getInternalName());
      }
    }
  }

  /** Adds the effect of invoking a method handle. */
  void addHandleCall(Handle handle, Node caller) {
    switch (handle.getTag()) {
      case Opcodes.H_INVOKESTATIC -> addCall(Opcodes.INVOKESTATIC, handle, caller);
      case Opcodes.H_INVOKESPECIAL -> addCall(Opcodes.INVOKESPECIAL, handle, caller);
      case Opcodes.H_NEWINVOKESPECIAL -> {
        calls.addAllocation(handle.getOwner(), caller);
        addCall(Opcodes.INVOKESPECIAL, handle, caller);
      }
      case Opcodes.H_INVOKEVIRTUAL, Opcodes.H_INVOKEINTERFACE ->
          addCall(Opcodes.INVOKEVIRTUAL, handle, caller);
      default -> addFieldAccess(handle, caller);
    }
    if (caller == graph.outside) {
      MethodCode method = table.resolve(handle.getOwner(), handle.getName() + handle.getDesc());
      if (method != null) {
        calls.addCallFromOutside(method);
      }
    }
  }

  private void addCall(int opcode, Handle handle, Node caller) {
    calls.addCall(
        new MethodCode.Call(opcode, handle.getOwner(), handle.getName(), handle.getDesc()),
        null,
        caller);
  }

  private void addFieldAccess(Handle handle, Node caller) {
    FieldCode field = fieldOf(handle);
    if (field == null) {
      return;
    }
    if (field.isStatic()) {
      classes.initialize(field.owner().name(), caller);
    }
    if (field.owner().isProgram() && field.isReference()) {
      graph.expose(field);
    }
  }

  private @Nullable FieldCode fieldOf(Handle handle) {
    return table.field(handle.getOwner(), handle.getName(), handle.getDesc());
  }
}
