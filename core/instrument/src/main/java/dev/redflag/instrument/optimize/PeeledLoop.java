package dev.redflag.instrument.optimize;

import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;

/**
 * A synchronization-free loop whose first iteration checks some accesses for all iterations
 * (MultiRace, figure 16). Only its last instruction jumps backwards, and nothing jumps into it.
 *
 * <p>An array that each iteration loads from a field counts as the same. If another thread replaces
 * it meanwhile, the new array is not checked, but the read of that field is.
 *
 * @param head the label at the start of the loop
 * @param back the only jump to the head
 * @param invariant the accesses that every iteration makes to the same unit
 */
@NullMarked
public record PeeledLoop(LabelNode head, JumpInsnNode back, Set<AbstractInsnNode> invariant) {
  public PeeledLoop {
    invariant = Set.copyOf(invariant);
  }
}
