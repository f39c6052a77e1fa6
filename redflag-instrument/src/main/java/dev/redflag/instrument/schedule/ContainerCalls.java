package dev.redflag.instrument.schedule;

import dev.redflag.instrument.pipeline.MethodCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/** Finds, numbers and instruments the calls of thread-safe containers. Safe for several threads. */
@NullMarked
public final class ContainerCalls {
  /** Replaced when it grows, and written again to publish an entry. */
  private volatile ContainerCall[] calls = new ContainerCall[256];

  private int count;

  /** Returns the call that a hook names. */
  public ContainerCall get(int number) {
    return calls[number];
  }

  private synchronized int reserve(int numbers) {
    count += numbers;
    if (count > calls.length) {
      calls = Arrays.copyOf(calls, 2 * count);
    }
    return count - numbers;
  }

  private synchronized void set(int number, ContainerCall call) {
    ContainerCall[] all = calls;
    all[number] = call;
    calls = all;
  }

  /** Weaves a method. */
  void weave(MethodCode code) {
    Map<Integer, MethodInsnNode> found = new LinkedHashMap<>();
    for (int i = 0; i < code.original.length; i++) {
      if (code.original[i] instanceof MethodInsnNode call
          && ContainerMethods.isContainerCall(call)) {
        found.put(i, call);
      }
    }
    if (found.isEmpty()) {
      return;
    }
    Set<AbstractInsnNode> checks = new HashSet<>();
    for (MethodInsnNode check : found.values()) {
      if (ContainerMethods.mayGuardAny(check, found.values())) {
        checks.add(check);
      }
    }
    List<Integer> positions = List.copyOf(found.keySet());
    int first = reserve(positions.size());
    CallDependence dependence = checks.isEmpty() ? null : analyze(code, checks);
    List<List<ContainerCall.Guard>> guards =
        positions.stream()
            .map(
                act ->
                    dependence == null
                        ? List.<ContainerCall.Guard>of()
                        : guardsOf(code, dependence, positions, act, first))
            .toList();
    Set<Integer> used =
        guards.stream()
            .flatMap(List::stream)
            .map(ContainerCall.Guard::check)
            .collect(Collectors.toSet());
    for (int k = 0; k < positions.size(); k++) {
      MethodInsnNode insn = (MethodInsnNode) code.original[positions.get(k)];
      ContainerCall call =
          new ContainerCall(
              ScheduleCalls.site(code, positions.get(k), insn),
              ContainerMethods.isKeyed(insn),
              ContainerMethods.effectOf(insn),
              used.contains(first + k),
              guards.get(k));
      if (call.isCheck()
          || call.effect() != ContainerMethods.Effect.NONE
          || !call.guards().isEmpty()) {
        set(first + k, call);
        ScheduleCalls.passReceiver(code, insn, call.keyed(), "containerCall", first + k);
      }
    }
  }

  private static CallDependence analyze(MethodCode code, Set<AbstractInsnNode> checks) {
    try {
      return new CallDependence(code, checks);
    } catch (AnalyzerException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static List<ContainerCall.Guard> guardsOf(
      MethodCode code, CallDependence dependence, List<Integer> positions, int act, int first) {
    List<ContainerCall.Guard> guards = new ArrayList<>();
    for (int k = 0; k < positions.size(); k++) {
      int check = positions.get(k);
      ContainerMethods.Rule rule =
          ContainerMethods.ruleOf(
              (MethodInsnNode) code.original[check], (MethodInsnNode) code.original[act]);
      if (rule == null || (rule.onlyRemovals() && dependence.testsForNull(act))) {
        continue;
      }
      boolean passesResult = dependence.passesResult(check, act);
      BitSet guarded = dependence.guardedCode(check, act, rule.onlyRemovals());
      if (passesResult || guarded != null) {
        boolean fillsCache =
            rule.equals(ContainerMethods.PUT)
                && !passesResult
                && guarded != null
                && dependence.onlyStoresComputedValue(guarded, act);
        guards.add(
            new ContainerCall.Guard(
                first + k, rule, dependence.releasesLockBetween(check, act), fillsCache));
      }
    }
    return List.copyOf(guards);
  }
}
