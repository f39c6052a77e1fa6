package dev.redflag.pairs.heap;

import static dev.redflag.pairs.heap.ContainerTypes.OBJECT;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.flow.ValueSources;
import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.flow.CallTargets;
import dev.redflag.pairs.flow.TypeFlow;
import dev.redflag.pairs.heap.HeapObject.Kind;
import dev.redflag.pairs.heap.ProgramPointers.Signature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Adds the constraints of one method's instructions to the points-to graph. */
@NullMarked
final class MethodFlows {
  /** What all methods share. {@code factories} maps a factory method to the class it creates. */
  record Context(
      PointsToGraph graph,
      ProgramPointers program,
      TypeFlow flow,
      Map<MethodCode, String> factories) {}

  /** The element descriptors of {@code newarray}, from {@code T_BOOLEAN} on. */
  private static final String PRIMITIVES = "ZCFDBSIJ";

  private final Context context;
  private final PointsToGraph graph;
  private final MethodCode method;
  private final ValueSources sources;
  private final Map<AbstractInsnNode, Pointer> values = new HashMap<>();
  private final Map<Set<AbstractInsnNode>, Pointer> merged = new HashMap<>();

  MethodFlows(Context context, MethodCode method, ValueSources sources) {
    this.context = context;
    this.graph = context.graph();
    this.method = method;
    this.sources = sources;
  }

  /**
   * Adds the method, and returns the operands of its array accesses and calls by bytecode index.
   */
  Map<Integer, List<Pointer>> add(RecordedMethod body) {
    Map<Integer, List<Pointer>> operands = new HashMap<>();
    AbstractInsnNode[] code = body.instructions.toArray();
    int[] indices = body.indices();
    for (int at = 0; at < code.length; at++) {
      if (sources.isReachable(at)) {
        List<Pointer> accessed = addInstruction(at, code[at]);
        if (!accessed.isEmpty()) {
          operands.put(indices[at], accessed);
        }
      }
    }
    return operands;
  }

  private List<Pointer> addInstruction(int at, AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
      Pointer array = operands(at, 2).get(0);
      if (opcode == Opcodes.AALOAD) {
        graph.loadElements(array, valueOf(insn));
      }
      return List.of(array);
    }
    if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
      List<Pointer> operands = operands(at, 3);
      if (opcode == Opcodes.AASTORE) {
        graph.storeElements(operands.get(2), operands.get(0));
      }
      return List.of(operands.get(0));
    }
    if (insn instanceof MethodInsnNode call) {
      return addCall(at, call);
    }
    if (insn instanceof InvokeDynamicInsnNode call) {
      return addDynamicCall(at, call);
    }
    if (insn instanceof FieldInsnNode access) {
      addFieldAccess(at, access);
    } else if (insn instanceof LdcInsnNode constant) {
      exposeFields(constant.cst);
      if (constant.cst instanceof ConstantDynamic) {
        graph.addOutside(valueOf(insn));
      }
    } else if (opcode == Opcodes.CHECKCAST) {
      graph.flow(operands(at, 1).get(0), valueOf(insn));
    } else if (opcode == Opcodes.ARETURN) {
      graph.flow(operands(at, 1).get(0), context.program().method(method).result());
    } else {
      addAllocation(insn);
    }
    return List.of();
  }

  private void addFieldAccess(int at, FieldInsnNode access) {
    if (!graph.types.mayHold(Type.getType(access.desc).getInternalName())) {
      return;
    }
    Pointer field = context.program().field(access.owner, access.name, access.desc);
    if (access.getOpcode() == Opcodes.PUTFIELD || access.getOpcode() == Opcodes.PUTSTATIC) {
      graph.flow(operands(at, 1).get(0), field);
    } else {
      graph.flow(field, valueOf(access));
    }
  }

  private void addAllocation(AbstractInsnNode insn) {
    if (insn instanceof MultiANewArrayInsnNode arrays) {
      Pointer holder = valueOf(insn);
      for (int level = 0; level < arrays.dims; level++) {
        holder = graph.contentOf(allocate(arrays.desc.substring(level), holder));
      }
    } else if (insn instanceof IntInsnNode array && insn.getOpcode() == Opcodes.NEWARRAY) {
      allocate("[" + PRIMITIVES.charAt(array.operand - Opcodes.T_BOOLEAN), valueOf(insn));
    } else if (insn instanceof TypeInsnNode array && insn.getOpcode() == Opcodes.ANEWARRAY) {
      allocate("[" + Type.getObjectType(array.desc).getDescriptor(), valueOf(insn));
    } else if (insn instanceof TypeInsnNode created && insn.getOpcode() == Opcodes.NEW) {
      allocateObject(created.desc, valueOf(insn));
    }
  }

  private void allocateObject(String className, Pointer to) {
    if (graph.types.mayHold(className) && !graph.types.isSubtype(OBJECT, className)) {
      int object = allocate(className, to);
      if (graph.types.isProgram(className)) {
        graph.add(graph.leaked, object); // Its inherited JDK methods may call its own methods.
      }
    }
  }

  private int allocate(String type, Pointer to) {
    int object = graph.create(Kind.EXACT, type);
    graph.add(to, object);
    return object;
  }

  private List<Pointer> addCall(int at, MethodInsnNode insn) {
    MethodCode.Call call = new MethodCode.Call(insn.getOpcode(), insn.owner, insn.name, insn.desc);
    int first = insn.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1;
    List<Pointer> operands = operands(at, first + Type.getArgumentTypes(insn.desc).length);
    CallTargets targets = context.flow().targetsOf(call);
    Pointer result = valueOf(insn);
    String created = createdBy(targets);
    if (created != null) {
      allocateObject(created, result);
    } else if (!targets.methods().isEmpty()) {
      Signature callee = context.program().call(call);
      for (int i = first; i < operands.size(); i++) {
        graph.flow(operands.get(i), callee.parameters().get(i - first));
      }
      graph.flow(callee.result(), result);
    }
    if (targets.opaque()) {
      // A receiver that runs such code is not a JDK object, unless the call cannot be resolved.
      int from = targets.jdkOwner() == null ? 0 : first;
      operands.subList(from, operands.size()).forEach(each -> graph.flow(each, graph.leaked));
      graph.addOutside(result);
    }
    String jdkOwner = targets.jdkOwner();
    if (jdkOwner != null) {
      new JdkFlows(graph).add(call, jdkOwner, operands, result);
    }
    return operands;
  }

  private @Nullable String createdBy(CallTargets targets) {
    return targets.methods().size() == 1
        ? context.factories().get(targets.methods().iterator().next())
        : null;
  }

  /** String concatenation accesses its operands. Any other site accesses leaked objects. */
  private List<Pointer> addDynamicCall(int at, InvokeDynamicInsnNode call) {
    List<Pointer> operands = operands(at, Type.getArgumentTypes(call.desc).length);
    if (call.bsm.getOwner().equals("java/lang/invoke/StringConcatFactory")) {
      return operands;
    }
    operands.forEach(operand -> graph.flow(operand, graph.leaked));
    for (Object argument : call.bsmArgs) {
      exposeFields(argument);
    }
    graph.addOutside(valueOf(call));
    return List.of();
  }

  /** Exposes the fields to which the method handles in a constant give access. */
  private void exposeFields(Object constant) {
    if (constant instanceof ConstantDynamic dynamic) {
      for (int i = 0; i < dynamic.getBootstrapMethodArgumentCount(); i++) {
        exposeFields(dynamic.getBootstrapMethodArgument(i));
      }
    } else if (constant instanceof Handle handle) {
      if (handle.getTag() <= Opcodes.H_PUTSTATIC) {
        graph.expose(
            context.program().field(handle.getOwner(), handle.getName(), handle.getDesc()),
            handle.getTag() >= Opcodes.H_PUTFIELD);
      } else if (handle.getName().equals("asList")) {
        graph.addOutside(graph.listed);
      }
    }
  }

  private List<Pointer> operands(int at, int count) {
    List<Pointer> operands = new ArrayList<>(count);
    for (Set<AbstractInsnNode> producers : sources.operands(at, count)) {
      operands.add(
          producers.size() == 1
              ? valueOf(producers.iterator().next())
              : merged.computeIfAbsent(producers, this::merge));
    }
    return operands;
  }

  private Pointer merge(Set<AbstractInsnNode> producers) {
    Pointer either = new Pointer(OBJECT);
    producers.forEach(producer -> graph.flow(valueOf(producer), either));
    return either;
  }

  private Pointer valueOf(AbstractInsnNode producer) {
    return values.computeIfAbsent(producer, this::createValue);
  }

  private Pointer createValue(AbstractInsnNode producer) {
    if (producer instanceof VarInsnNode parameter) {
      return parameterIn(parameter.var);
    }
    if (producer instanceof TypeInsnNode cast && cast.getOpcode() == Opcodes.CHECKCAST) {
      return new Pointer(cast.desc);
    }
    if (producer instanceof MethodInsnNode call) {
      String returned = Type.getReturnType(call.desc).getInternalName();
      // A result that is cast at once has the cast's type, which tells the type of an array copy.
      return new Pointer(
          call.getNext() instanceof TypeInsnNode cast
                  && cast.getOpcode() == Opcodes.CHECKCAST
                  && graph.types.isSubtype(cast.desc, returned)
              ? cast.desc
              : returned);
    }
    return new Pointer(
        producer instanceof InvokeDynamicInsnNode call
            ? Type.getReturnType(call.desc).getInternalName()
            : OBJECT);
  }

  /** A receiver that is a container has leaked, like every container of a program class. */
  private Pointer parameterIn(int local) {
    int slot = method.isStatic() ? 0 : 1;
    Type[] types = Type.getArgumentTypes(method.descriptor());
    for (int i = 0; i < types.length; i++) {
      if (slot == local) {
        return context.program().method(method).parameters().get(i);
      }
      slot += types[i].getSize();
    }
    return graph.outside(method.owner().name());
  }
}
