package dev.redflag.pairs.flow;

import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.MethodCode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/**
 * What a call instruction may run, given the types that the program instantiates.
 *
 * @param methods the reachable methods of the program
 * @param jdkOwner the JDK class that declares the method, if the call may run the JDK's code
 * @param opaque whether it may run a lambda, a proxy, native code or a class that is missing
 */
@NullMarked
public record CallTargets(Set<MethodCode> methods, @Nullable String jdkOwner, boolean opaque) {
  static CallTargets of(FlowGraph graph, MethodCode.Call call) {
    ClassTable table = graph.table;
    if (call.owner().startsWith("[")) {
      return new CallTargets(Set.of(), ObjectTypes.OBJECT, false);
    }
    MethodCode resolved = table.resolve(call.owner(), call.signature());
    if (resolved == null) {
      return new CallTargets(Set.of(), null, true);
    }
    List<@Nullable MethodCode> selected = new ArrayList<>();
    if (call.opcode() == Opcodes.INVOKESPECIAL && resolved.isAbstract()) {
      selected.add(table.select(call.owner(), call.signature()));
    } else if (call.opcode() == Opcodes.INVOKESPECIAL || !resolved.isVirtual()) {
      selected.add(resolved);
    } else {
      graph.types.filter(call.owner()).all().stream()
          .forEach(type -> select(table, graph.types.get(type), call.signature(), selected));
    }
    Set<MethodCode> methods = new LinkedHashSet<>();
    String jdkOwner = resolved.owner().isProgram() ? null : resolved.owner().name();
    boolean opaque = false;
    for (MethodCode target : selected) {
      if (target == null || (target.owner().isProgram() && !target.hasCode())) {
        opaque = true;
      } else if (!target.owner().isProgram()) {
        jdkOwner = jdkOwner == null ? target.owner().name() : jdkOwner;
      } else if (graph.methods().containsKey(target)) {
        methods.add(target);
      }
    }
    return new CallTargets(methods, jdkOwner, opaque);
  }

  /** Adds the methods that a receiver type selects, or null for code without a class file. */
  private static void select(
      ClassTable table, ObjectType type, String signature, List<@Nullable MethodCode> selected) {
    ObjectType.Lambda lambda = type.lambda();
    MethodCode method =
        lambda != null && lambda.signatures().contains(signature)
            ? null
            : type.select(table, signature);
    selected.add(method);
    if (method != null) {
      selected.addAll(table.notOverridden(method));
    }
  }
}
