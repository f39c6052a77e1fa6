package dev.redflag.instrument.roles;

import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.flow.Instructions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the methods from which a program reaches a method. Overloads count as one method, because a
 * stack frame does not distinguish them. Not thread-safe.
 */
public final class CallChains {
  /** Stands for the unknown callers of a lambda or method reference. */
  private static final CodeSymbol ANYONE = new CodeSymbol("", "", "");

  private record Call(String owner, CodeSymbol caller) {}

  private final Map<String, Set<Call>> callsByName = new HashMap<>();

  /** Reads a method of main code. */
  public void add(String owner, MethodNode method) {
    CodeSymbol caller = new CodeSymbol(owner, method.name, "");
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof MethodInsnNode call) {
        add(call.owner, call.name, caller);
      } else if (insn instanceof InvokeDynamicInsnNode site) {
        for (Object argument : site.bsmArgs) {
          if (argument instanceof Handle body) {
            add(body.getOwner(), body.getName(), runsAtOnce(site) ? caller : ANYONE);
          }
        }
      }
    }
  }

  /** Returns true for a lambda that is given directly to a collection or an {@code Optional}. */
  private static boolean runsAtOnce(InvokeDynamicInsnNode lambda) {
    return Instructions.nextReal(lambda) instanceof MethodInsnNode call
        && call.owner.matches("java/util/\\w+|java/lang/Iterable")
        && call.name.matches("forEach|removeIf|ifPresent|compute\\w*");
  }

  private void add(String owner, String name, CodeSymbol caller) {
    if (!ClassShape.isJdk(owner)) {
      callsByName.computeIfAbsent(name, key -> new HashSet<>(2)).add(new Call(owner, caller));
    }
  }

  /**
   * Returns the methods in which the chains of calls to a method start, without the method itself.
   * A chain that starts in a stored lambda has a symbol with an empty name.
   *
   * @param isStart recognizes the methods that a container calls, which may have other callers too
   */
  public Set<CodeSymbol> startsOf(
      String owner, String name, DeclaredFacts types, Predicate<CodeSymbol> isStart) {
    CodeSymbol target = new CodeSymbol(owner, name, "");
    Set<CodeSymbol> starts = new HashSet<>();
    Set<CodeSymbol> seen = new HashSet<>(Set.of(target));
    Deque<CodeSymbol> left = new ArrayDeque<>(callersOf(target, types));
    while (!left.isEmpty()) {
      CodeSymbol method = left.remove();
      if (seen.add(method)) {
        List<CodeSymbol> callers = callersOf(method, types);
        if (callers.isEmpty() || isStart.test(method)) {
          starts.add(method);
        }
        left.addAll(callers);
      }
    }
    return starts;
  }

  private List<CodeSymbol> callersOf(CodeSymbol method, DeclaredFacts types) {
    boolean isInherited = !method.name().equals("<init>");
    return callsByName.getOrDefault(method.name(), Set.of()).stream()
        .filter(
            call ->
                call.owner.equals(method.owner())
                    || (isInherited
                        && (types.hierarchyOf(method.owner()).contains(call.owner)
                            || types.hierarchyOf(call.owner).contains(method.owner()))))
        .map(Call::caller)
        .toList();
  }
}
