package dev.redflag.predict.instrument;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.runtime.site.Site;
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
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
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
    try {
      weaveCalls(code);
      for (VolatileUpdates.Update update : VolatileUpdates.in(code)) {
        int check = reserve(2);
        weaveAccess(code, update.read(), check, List.of());
        weaveAccess(
            code,
            update.write(),
            check + 1,
            List.of(new ContainerCall.Guard(check, ContainerMethods.UPDATE, false, false, false)));
      }
    } catch (AnalyzerException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** An object or a class is the container of its volatile fields, and their names are the keys. */
  private void weaveAccess(
      MethodCode code, int position, int number, List<ContainerCall.Guard> guards) {
    FieldInsnNode field = (FieldInsnNode) code.original[position];
    boolean reads = guards.isEmpty();
    boolean isStatic =
        field.getOpcode() == Opcodes.GETSTATIC || field.getOpcode() == Opcodes.PUTSTATIC;
    Site site =
        new Site(
            code.className(),
            code.method.name,
            code.owner.sourceFile,
            code.line(position),
            -1,
            null,
            code.className(),
            field.name,
            field.desc,
            isStatic);
    set(
        number,
        new ContainerCall(
            site,
            true,
            reads ? ContainerMethods.Effect.NONE : ContainerMethods.Effect.STORES,
            reads,
            guards));
    // The hook must precede the release of the write, so that the next reader is ordered after it.
    code.in(MethodHooks.Layer.OUTER)
        .below(
            field,
            reads ? new Type[0] : new Type[] {Type.getType(field.desc)},
            isStatic ? new LdcInsnNode(Type.getObjectType(field.owner)) : new InsnNode(Opcodes.DUP),
            new LdcInsnNode(field.name),
            code.number(number),
            ScheduleCalls.hook("volatileAccess", ScheduleCalls.TWO_OBJECTS_AND_INT));
  }

  private void weaveCalls(MethodCode code) throws AnalyzerException {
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
    CallDependence dependence = checks.isEmpty() ? null : new CallDependence(code, checks);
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

  /**
   * In {@code !busy.get() && busy.compareAndSet(false, true)}, the first call is only a shortcut.
   */
  private static boolean isDecidedAtomically(MethodCode code, int check, int act) {
    String owner = ((MethodInsnNode) code.original[check]).owner;
    for (int i = check; owner.contains("/atomic/") && i < act; i++) {
      if (code.original[i] instanceof MethodInsnNode call
          && call.owner.equals(owner)
          && (call.name.startsWith("compareAnd") || call.name.equals("getAndSet"))) {
        return true;
      }
    }
    return false;
  }

  private static List<ContainerCall.Guard> guardsOf(
      MethodCode code, CallDependence dependence, List<Integer> positions, int act, int first) {
    List<ContainerCall.Guard> guards = new ArrayList<>();
    for (int k = 0; k < positions.size(); k++) {
      int check = positions.get(k);
      ContainerMethods.Rule rule =
          ContainerMethods.ruleOf(
              (MethodInsnNode) code.original[check], (MethodInsnNode) code.original[act]);
      if (rule == null
          || isDecidedAtomically(code, check, act)
          || (rule.onlyRemovals() && dependence.testsForNull(act))) {
        continue;
      }
      boolean passesResult = dependence.passesResult(check, act);
      BitSet guarded = dependence.guardedCode(check, act, rule.onlyRemovals());
      boolean waits =
          !passesResult
              && guarded == null
              && ContainerMethods.claims(
                  (MethodInsnNode) code.original[check], (MethodInsnNode) code.original[act])
              && dependence.guardedCode(check, act, true) != null;
      if (passesResult || guarded != null || waits) {
        boolean fillsCache =
            rule.equals(ContainerMethods.PUT)
                && !passesResult
                && guarded != null
                && dependence.onlyStoresComputedValue(guarded, act);
        guards.add(
            new ContainerCall.Guard(
                first + k, rule, dependence.releasesLockBetween(check, act), fillsCache, waits));
      }
    }
    return List.copyOf(guards);
  }
}
