package dev.redflag.pairs.heap;

import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.FieldCode;
import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.flow.TypeFlow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;

/**
 * The pointers that connect methods: fields, parameters and results. A field has one pointer for
 * all instances of its class, and a method has one set of pointers for all its callers.
 */
@NullMarked
final class ProgramPointers {
  /** The parameters, without the receiver, and the result of a method or a call. */
  record Signature(List<Pointer> parameters, Pointer result) {
    static Signature of(String descriptor) {
      List<Pointer> parameters = new ArrayList<>();
      for (Type type : Type.getArgumentTypes(descriptor)) {
        parameters.add(new Pointer(type.getInternalName()));
      }
      return new Signature(
          parameters, new Pointer(Type.getReturnType(descriptor).getInternalName()));
    }
  }

  private final PointsToGraph graph;
  private final ClassTable table;
  private final TypeFlow flow;
  private final Set<MethodCode> callbacks;
  private final Map<FieldCode, Pointer> fields = new HashMap<>();
  private final Map<MethodCode, Signature> methods = new HashMap<>();
  private final Map<MethodCode.Call, Signature> calls = new HashMap<>();

  ProgramPointers(PointsToGraph graph, ClassTable table, TypeFlow flow) {
    this.graph = graph;
    this.table = table;
    this.flow = flow;
    this.callbacks = flow.calledUnseen();
  }

  /** Returns the pointer of the field that an instruction or a method handle names. */
  Pointer field(String owner, String name, String descriptor) {
    FieldCode field = table.field(owner, name, descriptor);
    Pointer pointer = field == null ? null : fields.get(field);
    if (pointer != null) {
      return pointer;
    }
    pointer = new Pointer(Type.getType(descriptor).getInternalName());
    if (field == null || !field.owner().isProgram()) {
      graph.expose(pointer, true);
      return pointer;
    }
    fields.put(field, pointer);
    graph.flow(pointer, graph.stored);
    if (flow.isExposed(field)) {
      graph.expose(pointer, !(field.isStatic() && field.isFinal()));
    }
    return pointer;
  }

  Signature method(MethodCode method) {
    return methods.computeIfAbsent(method, this::createMethod);
  }

  private Signature createMethod(MethodCode method) {
    Signature signature = Signature.of(method.descriptor());
    if (callbacks.contains(method)) {
      signature.parameters().forEach(graph::addOutside);
      graph.flow(signature.result(), graph.leaked);
    }
    return signature;
  }

  /** Returns pointers that are connected to all of the program's methods that a call may run. */
  Signature call(MethodCode.Call call) {
    return calls.computeIfAbsent(call, this::createCall);
  }

  private Signature createCall(MethodCode.Call call) {
    Signature signature = Signature.of(call.descriptor());
    for (MethodCode target : flow.targetsOf(call).methods()) {
      Signature callee = method(target);
      for (int i = 0; i < callee.parameters().size(); i++) {
        graph.flow(signature.parameters().get(i), callee.parameters().get(i));
      }
      graph.flow(callee.result(), signature.result());
    }
    return signature;
  }
}
