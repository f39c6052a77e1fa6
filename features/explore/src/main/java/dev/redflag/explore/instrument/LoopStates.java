package dev.redflag.explore.instrument;

import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.JumpTargets;
import dev.redflag.instrument.pipeline.MethodCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Reports the state of a loop that may go round in a circle, such as a probe of a table or a walk
 * along links. Its state is its local variables and the integers that it stores in fields. Any
 * other loop that computes counts as progress in every iteration.
 */
final class LoopStates {
  private final MethodCode code;
  private final Sites sites;
  private final ProgressMarks progress;

  /** The backward jumps and the field stores of the loops that report their state. */
  private final BitSet watched = new BitSet();

  /** The jumps and the switches of the method. */
  private final List<Edge> edges = new ArrayList<>();

  private record Edge(int from, int to) {}

  /** The slots of the local variables that a loop changes, and the indices of its field stores. */
  private record State(BitSet variables, BitSet fieldStores) {}

  /** Instruments the loops of this kind, and returns their backward jumps and field stores. */
  static BitSet weave(MethodCode code, Sites sites, ProgressMarks progress) {
    int[] jumps = IntStream.range(0, code.original.length).filter(sites::counts).toArray();
    if (jumps.length == 0) {
      return new BitSet();
    }
    LoopStates loops = new LoopStates(code, sites, progress);
    IntStream.of(jumps).forEach(loops::weaveLoop);
    return loops.watched;
  }

  private LoopStates(MethodCode code, Sites sites, ProgressMarks progress) {
    this.progress = progress;
    this.code = code;
    this.sites = sites;

    for (int i = 0; i < code.original.length; i++) {
      for (LabelNode target : JumpTargets.of(code.original[i])) {
        edges.add(new Edge(i, code.method.instructions.indexOf(target)));
      }
    }
  }

  /** Instruments a backward jump if its loop is of this kind. */
  private void weaveLoop(int jump) {
    int head = jump;
    int end = jump;
    for (Edge edge : edges) {
      head = edge.from == jump ? edge.to : head;
      end = (edge.from > jump && edge.to == head) ? edge.from : end;
    }
    FrameNode frame = Instructions.frameAt((LabelNode) code.original[head]);
    State state = stateOf(head, end);
    AbstractInsnNode[] report =
        (frame == null || !frame.stack.isEmpty() || state == null)
            ? null
            : reportOf(frame, state, head);
    if (state == null || report == null) {
      return;
    }
    code.before(code.original[jump], report);
    watched.set(jump);
    for (int store : state.fieldStores.stream().toArray()) {
      if (!watched.get(store)) { // It belongs to its innermost loop, which comes first.
        watched.set(store);
        progress.weaveLoopStore(store, idOf(head));
      }
    }
    if (jump == end) {
      weaveEntries(head, end);
    }
  }

  /** Returns what a loop changes, or null if it has a counter or stores what is not reported. */
  private @Nullable State stateOf(int head, int end) {
    BitSet fieldStores = new BitSet();
    BitSet stored = new BitSet();
    BitSet counters = new BitSet();
    BitSet read = new BitSet();
    for (int i = head; i < end; i++) {
      AbstractInsnNode insn = code.original[i];
      int opcode = insn.getOpcode();
      if (insn instanceof IincInsnNode increment) {
        counters.set(increment.var);
      } else if (insn instanceof VarInsnNode local) {
        (opcode >= Opcodes.ISTORE ? stored : read).set(local.var);
      } else if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
        if (!"ZBCSIJ".contains(((FieldInsnNode) insn).desc)) {
          return null;
        }
        fieldStores.set(i, !sites.increments(i)); // An increment counts if its field is read.
      } else if ((opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE)
          || (insn instanceof MethodInsnNode call && call.name.startsWith("set"))) {
        return null;
      }
    }
    counters.andNot(stored);
    return counters.intersects(read) ? null : new State(stored, fieldStores);
  }

  /** Returns the call of the hook, if the loop carries integers and at most one reference. */
  private AbstractInsnNode @Nullable [] reportOf(FrameNode frame, State state, int head) {
    List<AbstractInsnNode> numbers = new ArrayList<>();
    AbstractInsnNode reference = null;
    int slot = 0;
    for (Object type : frame.local) {
      boolean carried = state.variables.get(slot) && !Opcodes.TOP.equals(type);
      if (carried && Opcodes.INTEGER.equals(type)) {
        Collections.addAll(
            numbers, new VarInsnNode(Opcodes.ILOAD, slot), new InsnNode(Opcodes.I2L), mix());
      } else if (carried && Opcodes.LONG.equals(type)) {
        Collections.addAll(numbers, new VarInsnNode(Opcodes.LLOAD, slot), mix());
      } else if (carried && type instanceof String && reference == null) {
        reference = new VarInsnNode(Opcodes.ALOAD, slot);
      } else if (carried) {
        return null;
      }
      slot += (Opcodes.LONG.equals(type) || Opcodes.DOUBLE.equals(type)) ? 2 : 1;
    }
    if (reference == null && numbers.isEmpty() && state.fieldStores.isEmpty()) {
      return null;
    }
    List<AbstractInsnNode> report = new ArrayList<>();
    report.add(reference == null ? new InsnNode(Opcodes.ACONST_NULL) : reference);
    report.add(new InsnNode(Opcodes.LCONST_1));
    report.addAll(numbers);
    report.add(new LdcInsnNode(idOf(head)));
    report.add(ExploreHooks.call("iteration", "(" + ExploreHooks.OBJECT + "JI)V"));
    return report.toArray(new AbstractInsnNode[0]);
  }

  private int idOf(int head) {
    return Objects.hash(code.owner.name, code.method.name, code.method.desc, head);
  }

  private static AbstractInsnNode mix() {
    return ExploreHooks.call("mix", "(JJ)J");
  }

  /** A loop that runs again passes through the same states, and that is no circle. */
  private void weaveEntries(int head, int end) {
    BitSet entries = new BitSet();
    for (Edge edge : edges) {
      if ((edge.from < head || edge.from > end) && edge.to >= head && edge.to <= end) {
        entries.set(edge.from);
      }
    }
    int first = head;
    while (first > 0 && code.original[first - 1].getOpcode() < 0) {
      first--;
    }
    int before = first == 0 ? Opcodes.NOP : code.original[first - 1].getOpcode();
    if ((before < Opcodes.GOTO || before > Opcodes.RETURN) && before != Opcodes.ATHROW) {
      entries.set(first);
    }
    for (int i = entries.nextSetBit(0); i >= 0; i = entries.nextSetBit(i + 1)) {
      code.before(
          code.original[i], new LdcInsnNode(idOf(head)), ExploreHooks.call("loopEntry", "(I)V"));
    }
  }
}
