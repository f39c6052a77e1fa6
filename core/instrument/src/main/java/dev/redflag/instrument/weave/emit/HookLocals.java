package dev.redflag.instrument.weave.emit;

import dev.redflag.instrument.flow.FrameLocals;
import dev.redflag.instrument.flow.MethodFacts;
import dev.redflag.instrument.optimize.CountedLoop;
import dev.redflag.instrument.optimize.MethodPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;

/**
 * Allocates the locals that hooks use, after the method's own. There are two kinds, in this order:
 *
 * <ol>
 *   <li>Long-lived locals, which are initialized at the method entry and added to every frame.
 *   <li>Temporaries, from {@link #firstFree()} on, which live only around one instruction.
 * </ol>
 */
@NullMarked
public final class HookLocals {
  private static final String THREAD = "dev/redflag/runtime/thread/ThreadState";

  /** The first of the consecutive locals that belong to each instruction, by purpose. */
  private final Map<AbstractInsnNode, Integer> loops = new HashMap<>();

  private final Map<AbstractInsnNode, Integer> ranges = new HashMap<>();

  private final List<Object> longLivedTypes = new ArrayList<>();
  private int firstLongLived;
  private int firstFree;
  private int thread = -1;
  private @Nullable AbstractInsnNode initializationEnd;

  HookLocals(int maxLocals) {
    this.firstFree = maxLocals;
  }

  /** Allocates and initializes the locals that a plan needs. Call this before inserting hooks. */
  public void allocate(MethodFacts facts, MethodPlan plan) {
    if (!plan.cached().thread()) {
      return;
    }
    firstLongLived = firstFree;
    AbstractInsnNode first = facts.method.instructions.getFirst();
    Emitter entry = Emitter.atStart(facts.method.instructions);
    thread = reserve();
    longLivedTypes.add(THREAD);
    entry.call(Hooks.THREAD).local(Opcodes.ASTORE, thread);
    for (CountedLoop loop : plan.loops().all()) {
      allocateLoop(entry, loop);
    }
    initializationEnd = first.getPrevious();
    for (AbstractInsnNode insn = first; insn != null; insn = insn.getNext()) {
      if (insn instanceof FrameNode frame) {
        frame.local = extend(frame.local);
      }
    }
  }

  private void allocateLoop(Emitter entry, CountedLoop loop) {
    loops.put(loop.back(), addInt(entry));
    addInt(entry);
    for (CountedLoop.Progression progression : loop.progressions()) {
      ranges.put(progression.insn(), addReference(entry, "java/lang/Object"));
      addInt(entry);
      addInt(entry);
    }
    for (CountedLoop.Access leader : loop.followed()) {
      int array = addReference(entry, "java/lang/Object");
      addInt(entry);
      for (CountedLoop.Access access : loop.accesses()) {
        if (access.isAtSameElement(leader)) {
          ranges.put(access.insn(), array);
        }
      }
    }
  }

  private int addReference(Emitter entry, String type) {
    int local = reserve();
    longLivedTypes.add(type);
    entry.op(Opcodes.ACONST_NULL).local(Opcodes.ASTORE, local);
    return local;
  }

  private int addInt(Emitter entry) {
    int local = reserve();
    longLivedTypes.add(Opcodes.INTEGER);
    entry.op(Opcodes.ICONST_0).local(Opcodes.ISTORE, local);
    return local;
  }

  /** Reserves a local for the whole method. The caller adds it to the frames that need it. */
  public int reserve() {
    return firstFree++;
  }

  /** Returns the first local that is available for temporaries. */
  public int firstFree() {
    return firstFree;
  }

  /** Returns the locals of a frame with the long-lived locals appended. */
  public List<Object> extend(List<Object> frameLocals) {
    if (longLivedTypes.isEmpty()) {
      return frameLocals;
    }
    return FrameLocals.with(frameLocals, firstLongLived, longLivedTypes);
  }

  /** Returns the last instruction that initializes a long-lived local. */
  public @Nullable AbstractInsnNode initializationEnd() {
    return initializationEnd;
  }

  /** Returns the local that holds the thread state, or -1 if there is none. */
  public int thread() {
    return thread;
  }

  /** Returns the local that holds the counter's value at the entry of a loop. */
  public int loopStart(CountedLoop loop) {
    return find(loops, loop.back());
  }

  /** Returns the local that holds the ordinal of the current iteration's last access, or 0. */
  public int loopProgress(CountedLoop loop) {
    return loopStart(loop) + 1;
  }

  /** Returns the local that holds the array of an access in a counted loop. */
  public int rangeArray(CountedLoop.Access access) {
    return access.load() == null ? access.array() : find(ranges, access.insn());
  }

  /** Returns the local that holds the counter's value when an access first used its array. */
  public int rangeStart(CountedLoop loop, CountedLoop.Access access) {
    return access.load() == null ? loopStart(loop) : rangeArray(access) + 1;
  }

  /** Returns the first of the three locals of a progression: its array, first and next index. */
  public int progression(AbstractInsnNode access) {
    return find(ranges, access);
  }

  private static int find(Map<AbstractInsnNode, Integer> locals, AbstractInsnNode insn) {
    return Objects.requireNonNull(locals.get(insn), "the plan allocates no such local");
  }
}
