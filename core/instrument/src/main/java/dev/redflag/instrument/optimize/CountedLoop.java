package dev.redflag.instrument.optimize;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;

/**
 * A synchronization-free loop that changes a counter by a constant. Its array accesses that follow
 * the counter are checked together when the loop exits.
 *
 * @param head the label at the start of the loop
 * @param frame the frame at the head, which old class files lack
 * @param increment the update of the counter, with the only jump to the head
 * @param accesses the accesses that every iteration makes at a constant offset from a counter that
 *     changes by one, in code order. The counter alone gives their ranges.
 * @param progressions the other accesses that follow the counter, in the order in which they reach
 *     an element. The loop tracks their indexes.
 * @param invariantReads reads of the same location in every iteration, which are checked only in
 *     the first
 * @param exits the jumps out of the loop
 * @param returns the return instructions in the loop
 * @param changing the locals whose type varies within the loop, because the loop stores references
 *     in them or one of its frames omits them
 */
@NullMarked
public record CountedLoop(
    LabelNode head,
    @Nullable FrameNode frame,
    Increment increment,
    List<Access> accesses,
    List<Progression> progressions,
    List<AbstractInsnNode> invariantReads,
    List<JumpInsnNode> exits,
    List<AbstractInsnNode> returns,
    List<Integer> changing) {

  /**
   * An array access that every iteration makes.
   *
   * @param insn the instruction
   * @param array the local that holds the array, if {@code load} is null. The loop does not change
   *     it.
   * @param load the instruction that loads the array in each iteration, if no local holds it
   * @param plus the offset of the index from the counter
   * @param write whether the access is a store
   * @param ordinal the position among the accesses of an iteration, starting at 1
   */
  @SuppressWarnings("ReferenceEquality")
  public record Access(
      AbstractInsnNode insn,
      int array,
      @Nullable AbstractInsnNode load,
      int plus,
      boolean write,
      int ordinal) {
    /** Whether both accesses use the same element in every iteration. */
    public boolean isAtSameElement(Access other) {
      return load == other.load && plus == other.plus && (load != null || array == other.array);
    }
  }

  /**
   * An array access whose index probably changes as the counter does.
   *
   * @param insn the instruction
   * @param plus the constant part of the index
   */
  public record Progression(AbstractInsnNode insn, int plus) {}

  public CountedLoop {
    accesses = List.copyOf(accesses);
    progressions = List.copyOf(progressions);
    invariantReads = List.copyOf(invariantReads);
    exits = List.copyOf(exits);
    returns = List.copyOf(returns);
    changing = List.copyOf(changing);
  }

  /** Returns the local that holds the counter. */
  public int counter() {
    return increment.counter();
  }

  /** Returns the only jump to the head. */
  public JumpInsnNode back() {
    return increment.jump();
  }

  public boolean countsUp() {
    return increment.step() > 0;
  }

  /**
   * Returns one access per element, which represents all accesses to it in a completed iteration:
   * the first write, or the first read if there is no write.
   */
  public List<Access> leading() {
    List<Access> leading = new ArrayList<>();
    for (Access access : accesses) {
      if (leaderOf(access).ordinal == access.ordinal) {
        leading.add(access);
      }
    }
    return leading;
  }

  /** Returns the {@linkplain #leading leading} accesses whose array is loaded in each iteration. */
  public List<Access> followed() {
    List<Access> followed = new ArrayList<>();
    for (Access access : leading()) {
      if (access.load != null) {
        followed.add(access);
      }
    }
    return followed;
  }

  /**
   * Returns the write that follows a read of the same element, if that read is the element's first
   * access in the iteration. If the iteration ends between the two, the read is checked alone.
   */
  public @Nullable Access laterWrite(Access read) {
    Access leader = leaderOf(read);
    return !read.write && leader.write && firstAtElement(read).ordinal == read.ordinal
        ? leader
        : null;
  }

  private Access leaderOf(Access access) {
    for (Access other : accesses) {
      if (other.write && other.isAtSameElement(access)) {
        return other;
      }
    }
    return firstAtElement(access);
  }

  private Access firstAtElement(Access access) {
    for (Access other : accesses) {
      if (other.isAtSameElement(access)) {
        return other;
      }
    }
    return access;
  }
}
