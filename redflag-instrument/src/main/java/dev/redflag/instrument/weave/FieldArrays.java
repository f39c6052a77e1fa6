package dev.redflag.instrument.weave;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GETFIELD;

import dev.redflag.instrument.config.Optimization;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.FieldRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Accesses to arrays that a field has: the array's shadow is looked for in a member beside the
 * field, not in a table.
 *
 * <p>Outside of loops, code that loads the array right before the access: from the load of the
 * field to the access runs one piece of code, into which nothing jumps. Over that piece two
 * variables keep the object that has the field, and what the member holds; no frame names them.
 *
 * <p>In loops, accesses that keep their last array's shadow in a variable ({@link KeptLocals}), and
 * whose array is loaded ahead of all loops: there it is set to what the member holds, so that the
 * first access of a short loop finds its shadow as the later ones do.
 */
final class FieldArrays {
  private static final int MAX_INSTRUCTIONS = 2_000;

  /** Loads of one method that get variables; any more go without. */
  private static final int MAX_LOADS = 32;

  /**
   * A load of an array from a field, and the variables that are set there.
   *
   * @param inLoops accesses to the array in loops behind the load
   */
  record Load(
      FieldRecord field, long number, int holder, int shadow, List<AbstractInsnNode> inLoops) {}

  private FieldArrays() {}

  /** Finds the accesses of a method into which nothing is woven yet. */
  static void bind(Body body, AbstractInsnNode[] code) {
    if (!body.checked
        || !body.plan.prunes(Optimization.ARRAY_FIELDS)
        || body.compact
        || code.length > MAX_INSTRUCTIONS) {
      return;
    }
    Map<AbstractInsnNode, Integer> at = candidates(body, code);
    if (at.isEmpty()) {
      return;
    }
    Set<LabelNode> targets = targets(body, code);
    boolean[] inLoop = KeptLocals.loops(code);
    Frame<Symbol>[] frames = null;
    for (int i = 0; i < code.length; i++) {
      if (!Elements.isAccess(code[i].getOpcode()) || isLeftOut(body, code[i])) {
        continue;
      }
      if (frames == null) {
        frames = body.symbols();
        if (frames == null) {
          return;
        }
      }
      AbstractInsnNode load = loadOf(code, i, frames[i]);
      Integer from = load == null ? null : at.get(load);
      if (from == null || inLoop[from] || !inLoop[i] && !isStraight(code, from, i, targets)) {
        continue;
      }
      Load bound = body.fieldArrays.get(load);
      if (bound == null && body.fieldArrays.size() < MAX_LOADS) {
        bound = load(body, (FieldInsnNode) load);
        body.fieldArrays.put(load, bound);
      }
      if (bound != null && inLoop[i]) {
        bound.inLoops().add(code[i]);
      } else if (bound != null) {
        body.ofFieldArrays.put(code[i], bound);
      }
    }
  }

  /** Loads of arrays from fields that have such a member, with their places. */
  private static Map<AbstractInsnNode, Integer> candidates(Body body, AbstractInsnNode[] code) {
    Map<AbstractInsnNode, Integer> at = new HashMap<>();
    for (int i = 0; i < code.length; i++) {
      if (code[i].getOpcode() == GETFIELD
          && code[i] instanceof FieldInsnNode field
          && field.desc.startsWith("[")
          && !body.barred.contains(field)) {
        FieldRecord record = body.plan.declared(field.owner, field.name, field.desc);
        if (record != null && record.shadowMember() != null) {
          at.put(field, i);
        }
      }
    }
    return at;
  }

  private static Set<LabelNode> targets(Body body, AbstractInsnNode[] code) {
    Set<LabelNode> targets = new HashSet<>();
    for (AbstractInsnNode insn : code) {
      targets.addAll(JumpTargets.of(insn));
    }
    for (TryCatchBlockNode block : body.method.tryCatchBlocks) {
      targets.add(block.handler);
    }
    return targets;
  }

  private static boolean isLeftOut(Body body, AbstractInsnNode insn) {
    return body.pruned.contains(insn)
        || body.covered.contains(insn)
        || body.probes.contains(insn)
        || body.inLoops.containsKey(insn)
        || body.firstTurns.containsKey(insn);
  }

  /**
   * The instruction that loaded the array of an access, or null: where the array is in a variable,
   * the one right before the variable was last set, as the code is written. That may be another one
   * than as the code runs, which whoever is told of it has to find out.
   */
  private static AbstractInsnNode loadOf(AbstractInsnNode[] code, int at, Frame<Symbol> frame) {
    if (frame == null) {
      return null; // is never reached
    }
    int depth = Elements.depthOfArray(code[at].getOpcode());
    Symbol array = frame.getStack(frame.getStackSize() - depth);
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

  private static boolean isStraight(
      AbstractInsnNode[] code, int from, int to, Set<LabelNode> targets) {
    for (int i = from; i < to; i++) {
      if (code[i] instanceof FrameNode
          || code[i] instanceof LabelNode label && targets.contains(label)) {
        return false;
      }
    }
    return from < to;
  }

  private static Load load(Body body, FieldInsnNode insn) {
    FieldRecord field = body.plan.declared(insn.owner, insn.name, insn.desc);
    ClassRecord record =
        body.plan.isOwn(insn.owner) ? body.plan.record() : body.plan.other(insn.owner);
    long number = (long) record.number << 32 | field.ordinal();
    return new Load(field, number, body.reserveLocal(), body.reserveLocal(), new ArrayList<>());
  }

  /** Weaves the load of an array, if accesses to that ask for its shadow. */
  static void keep(Body body, FieldInsnNode insn) {
    Load load = body.fieldArrays.get(insn);
    if (load == null) {
      return;
    }
    Emitter.before(body.code, insn) //    holder
        .op(DUP) //                       holder holder
        .local(ASTORE, load.holder()); // holder
    //   getfield                         array
    Emitter after =
        Emitter.after(body.code, insn)
            .local(ALOAD, load.holder()) //   array holder
            .field(GETFIELD, insn.owner, load.field().shadowMember(), "Ljava/lang/Object;")
            .local(ASTORE, load.shadow()); // array
    for (AbstractInsnNode access : load.inLoops()) {
      Integer last = body.bound.get(access);
      if (last != null) {
        after
            .op(DUP) //                       array array
            .local(ALOAD, load.holder())
            .local(ALOAD, load.shadow())
            .add(new LdcInsnNode(load.number()))
            .call(Hooks.SHADOW_BESIDE) //     array shadow
            .local(ASTORE, last); //          array
      }
    }
  }

  /** The hook of an access with a copy of its operands on the stack, which it takes. */
  static void access(Emitter before, Body body, Load load, int site, Hooks hook) {
    before //                               array index
        .local(ALOAD, load.holder())
        .local(ALOAD, load.shadow())
        .pushThread(body)
        .add(new LdcInsnNode(load.number()))
        .push(site) //                      array index holder shadow thread field site
        .call(hook); //
  }
}
