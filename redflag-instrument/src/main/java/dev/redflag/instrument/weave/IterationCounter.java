package dev.redflag.instrument.weave;

import dev.redflag.instrument.flow.JumpTargets;
import dev.redflag.instrument.optimize.CountedLoop;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LabelNode;

/**
 * Counts the loop iterations of a synchronization-free method. A loop that waits for another thread
 * may never end, so the hook records the deferred accesses after some thousand iterations. Counted
 * loops are exempt, because they end with their arrays.
 */
@NullMarked
final class IterationCounter {
  private IterationCounter() {}

  /** Inserts the hook before each backward jump. Call this after the loops are instrumented. */
  static void weave(Body body) {
    if (!body.plan.synchronizationFree()) {
      return;
    }
    Set<AbstractInsnNode> exempt = new HashSet<>();
    for (CountedLoop loop : body.plan.loops().all()) {
      exempt.add(loop.back());
    }
    Set<LabelNode> earlierLabels = new HashSet<>();
    for (AbstractInsnNode insn : body.facts.original) {
      if (insn instanceof LabelNode label) {
        earlierLabels.add(label);
      }
      if (!Collections.disjoint(earlierLabels, JumpTargets.of(insn)) && !exempt.contains(insn)) {
        Emitter.before(body.code, insn)
            .local(Opcodes.ILOAD, body.locals.regionIterations()) // iterations
            .pushThread(body) // iterations thread
            .call(Hooks.QUIET_TURN) // iterations
            .local(Opcodes.ISTORE, body.locals.regionIterations());
      }
    }
  }
}
