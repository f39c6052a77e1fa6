package dev.redflag.instrument.optimize;

import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.GETFIELD;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.flow.MethodFacts;
import dev.redflag.instrument.flow.OperandStack;
import dev.redflag.instrument.flow.Symbol;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.FieldRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Accesses to arrays that a field has: the array's shadow is looked for in a member beside the
 * field, not in a table.
 *
 * <p>Outside of loops, code that loads the array right before the access: from the load of the
 * field to the access runs one piece of code, into which nothing jumps. Over that piece two
 * variables keep the object that has the field, and what the member holds; no frame names them.
 *
 * <p>In loops, accesses that keep their last array's shadow in a variable ({@link CachedValues}),
 * and whose array is loaded ahead of all loops: there it is set to what the member holds, so that
 * the first access of a short loop finds its shadow as the later ones do.
 */
final class FieldArrays {
  private static final int MAX_INSTRUCTIONS = 2_000;

  /** Loads of one method that get variables; any more go without. */
  private static final int MAX_LOADS = 32;

  private FieldArrays() {}

  /**
   * Finds the accesses of a method into which nothing is woven yet.
   *
   * @param excluded array accesses that are unchecked or that another optimization handles
   */
  static FieldArrayPlan of(
      ClassContext context, MethodFacts facts, Set<AbstractInsnNode> excluded) {
    AbstractInsnNode[] code = facts.original;
    if (code.length > MAX_INSTRUCTIONS) {
      return FieldArrayPlan.NONE;
    }
    Map<AbstractInsnNode, Integer> at = candidates(context, facts, code);
    if (at.isEmpty()) {
      return FieldArrayPlan.NONE;
    }
    Map<AbstractInsnNode, List<AbstractInsnNode>> straight = new LinkedHashMap<>();
    Map<AbstractInsnNode, List<AbstractInsnNode>> inLoops = new HashMap<>();

    boolean[] inLoop = facts.inLoops();
    OperandStack<Symbol>[] frames = null;
    for (int i = 0; i < code.length; i++) {
      if (!Elements.isAccess(code[i].getOpcode()) || excluded.contains(code[i])) {
        continue;
      }
      if (frames == null) {
        frames = facts.symbols();
        if (frames == null) {
          return FieldArrayPlan.NONE;
        }
      }
      AbstractInsnNode load = loadOf(code, i, frames[i]);
      Integer from = load == null ? null : at.get(load);
      if (from == null || inLoop[from] || !inLoop[i] && !isStraight(code, from, i, facts.joins())) {
        continue;
      }
      if (!straight.containsKey(load) && straight.size() < MAX_LOADS) {
        straight.put(load, new ArrayList<>());
        inLoops.put(load, new ArrayList<>());
      }
      if (straight.containsKey(load)) {
        (inLoop[i] ? inLoops : straight).get(load).add(code[i]);
      }
    }
    List<FieldArrayPlan.Load> loads = new ArrayList<>();
    for (AbstractInsnNode insn : straight.keySet()) {
      loads.add(load(context, (FieldInsnNode) insn, straight.get(insn), inLoops.get(insn)));
    }
    return new FieldArrayPlan(loads);
  }

  /** Loads of arrays from fields that have such a member, with their places. */
  private static Map<AbstractInsnNode, Integer> candidates(
      ClassContext context, MethodFacts facts, AbstractInsnNode[] code) {
    Map<AbstractInsnNode, Integer> at = new HashMap<>();
    for (int i = 0; i < code.length; i++) {
      if (code[i].getOpcode() == GETFIELD
          && code[i] instanceof FieldInsnNode field
          && field.desc.startsWith("[")
          && !facts.barred.contains(field)) {
        FieldRecord record = context.declared(field.owner, field.name, field.desc);
        if (record != null && record.shadowMember() != null) {
          at.put(field, i);
        }
      }
    }
    return at;
  }

  /**
   * The instruction that loaded the array of an access, or null: where the array is in a variable,
   * the one right before the variable was last set, as the code is written. That may be another one
   * than as the code runs, which whoever is told of it has to find out.
   */
  private static AbstractInsnNode loadOf(
      AbstractInsnNode[] code, int at, OperandStack<Symbol> frame) {
    if (frame == null) {
      return null; // is never reached
    }
    int depth = Elements.depthOfArray(code[at].getOpcode());
    Symbol array = frame.peek(depth);
    if (array.load() != null) {
      return array.load().insn();
    }
    for (int i = at; i > 0 && array.variable() >= 0; i--) {
      if (code[i] instanceof VarInsnNode set
          && set.getOpcode() == ASTORE
          && set.var == array.variable()) {
        return code[i - 1];
      }
    }
    return null;
  }

  private static boolean isStraight(AbstractInsnNode[] code, int from, int to, boolean[] joins) {
    for (int i = from; i < to; i++) {
      if (code[i] instanceof FrameNode || joins[i]) {
        return false;
      }
    }
    return from < to;
  }

  private static FieldArrayPlan.Load load(
      ClassContext context,
      FieldInsnNode insn,
      List<AbstractInsnNode> straight,
      List<AbstractInsnNode> inLoops) {
    FieldRecord field = context.declared(insn.owner, insn.name, insn.desc);
    ClassRecord record = context.recordOf(insn.owner);
    return new FieldArrayPlan.Load(insn, field, record, straight, inLoops);
  }
}
