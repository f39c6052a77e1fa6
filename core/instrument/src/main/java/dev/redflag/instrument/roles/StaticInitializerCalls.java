package dev.redflag.instrument.roles;

import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.effects.CodeSymbol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the methods that a program calls only from static initializers. Overloads count as one
 * method, because a stack frame does not distinguish them. Not thread-safe.
 */
public final class StaticInitializerCalls {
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
            add(body.getOwner(), body.getName(), ANYONE);
          }
        }
      }
    }
  }

  private void add(String owner, String name, CodeSymbol caller) {
    if (!ClassShape.isJdk(owner)) {
      callsByName.computeIfAbsent(name, key -> new HashSet<>(2)).add(new Call(owner, caller));
    }
  }

  /**
   * Returns true if a method has callers, and each chain of them starts in a static initializer.
   */
  public boolean areOnlyCallersOf(String owner, String name, DeclaredFacts types) {
    Set<CodeSymbol> seen = new HashSet<>();
    Deque<CodeSymbol> left = new ArrayDeque<>(List.of(new CodeSymbol(owner, name, "")));
    boolean reachesInitializer = false;
    while (!left.isEmpty()) {
      CodeSymbol method = left.remove();
      if (method.name().equals("<clinit>")) {
        reachesInitializer = true;
      } else if (seen.add(method)) {
        List<CodeSymbol> callers = callersOf(method, types);
        if (callers.isEmpty()) {
          return false;
        }
        left.addAll(callers);
      }
    }
    return reachesInitializer;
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
