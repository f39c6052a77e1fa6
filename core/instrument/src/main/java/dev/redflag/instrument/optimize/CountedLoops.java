package dev.redflag.instrument.optimize;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.classfile.FieldKind;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.flow.FrameLocals;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.JumpTargets;
import dev.redflag.instrument.flow.MethodFacts;
import dev.redflag.instrument.flow.OperandStack;
import dev.redflag.instrument.flow.Symbol;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Finds the loops of a method that count a variable and make accesses at a fixed distance from it
 * in each turn, to an array that is in a variable or is loaded anew from the same place in each: a
 * piece of code that ends with the count and the only jump back to its start, that nothing else
 * jumps into, with no loop and no handler inside, and {@linkplain QuietCode nothing that might
 * synchronize}.
 */
final class CountedLoops {
  private static final int MAX_INSTRUCTIONS = 4_000;
  private static final int MAX_ACCESSES = 12;
  private static final int MAX_EXITS = 4;
  private static final int MAX_LOOPS = 16;
  private static final int MAX_DISTANCE = 1 << 20;

  /** A loop under examination. It becomes a {@link CountedLoop} if it passes all tests. */
  private static final class Candidate {
    final LabelNode head;
    final FrameNode frame;
    final AbstractInsnNode increment;
    final Increment count;
    final JumpInsnNode back;
    final List<CountedLoop.Access> accesses = new ArrayList<>();
    final List<CountedLoop.Progression> progressions = new ArrayList<>();
    final List<AbstractInsnNode> readsOfOne = new ArrayList<>();
    final List<JumpInsnNode> exits = new ArrayList<>();
    final List<AbstractInsnNode> returns = new ArrayList<>();
    final List<Integer> changing = new ArrayList<>();

    Candidate(FrameNode frame, Increment count) {
      this.head = count.jump().label;
      this.frame = frame;
      this.increment = count.insn();
      this.count = count;
      this.back = count.jump();
    }

    int counter() {
      return count.counter();
    }

    CountedLoop toLoop() {
      return new CountedLoop(
          head, frame, count, accesses, progressions, readsOfOne, exits, returns, changing);
    }
  }

  private final ClassContext context;
  private final MethodFacts facts;
  private final QuietCode quiet;
  private final Set<AbstractInsnNode> unchecked;
  private final AbstractInsnNode[] code;

  private final Map<LabelNode, List<Integer>> jumpsTo = new HashMap<>();

  private CountedLoops(
      ClassContext context, MethodFacts facts, QuietCode quiet, Set<AbstractInsnNode> unchecked) {
    this.context = context;
    this.facts = facts;
    this.quiet = quiet;
    this.unchecked = unchecked;
    this.code = facts.original;
  }

  /**
   * The loops of a method that is to be woven.
   *
   * @param unchecked array accesses that need no check
   */
  static List<CountedLoop> of(
      ClassContext context, MethodFacts facts, QuietCode quiet, Set<AbstractInsnNode> unchecked) {
    List<CountedLoop> loops = new ArrayList<>();
    if (isExamined(context, facts)) {
      CountedLoops finder = new CountedLoops(context, facts, quiet, unchecked);
      for (Candidate loop : finder.findQuiet()) {
        if (loops.size() < MAX_LOOPS && finder.canDefer(loop)) {
          loops.add(loop.toLoop());
        }
      }
    }
    return loops;
  }

  /** Returns the loops to peel, for a detector that treats every array as one location. */
  static List<PeeledLoop> toPeel(ClassContext context, MethodFacts facts, QuietCode quiet) {
    List<PeeledLoop> loops = new ArrayList<>();
    if (isExamined(context, facts)) {
      CountedLoops finder = new CountedLoops(context, facts, quiet, Set.of());
      for (Candidate loop : finder.findQuiet()) {
        Set<AbstractInsnNode> invariant = finder.invariantAccesses(loop);
        if (loops.size() < MAX_LOOPS && !invariant.isEmpty()) {
          loops.add(new PeeledLoop(loop.head, loop.back, invariant));
        }
      }
    }
    return loops;
  }

  private static boolean isExamined(ClassContext context, MethodFacts facts) {
    // An access in a loop has the class read again with its frames expanded.
    return !facts.isInitializer()
        && facts.original.length <= MAX_INSTRUCTIONS
        && mayHave(facts.original)
        && (context.version() < Opcodes.V1_6 || facts.expanded);
  }

  /** A glance: whether a count stands right before a jump, after an array access. */
  private static boolean mayHave(AbstractInsnNode[] code) {
    boolean accesses = false;
    for (AbstractInsnNode insn : code) {
      accesses |= Elements.isAccess(insn.getOpcode());
      if (accesses && Increment.at(insn) != null) {
        return true;
      }
    }
    return false;
  }

  private List<Candidate> findQuiet() {

    for (int i = 0; i < code.length; i++) {
      if (JumpTargets.hasAny(code[i].getOpcode())) {
        for (LabelNode label : JumpTargets.of(code[i])) {
          jumpsTo.computeIfAbsent(label, l -> new ArrayList<>()).add(i);
        }
      }
    }
    List<Candidate> loops = new ArrayList<>();
    for (int i = 0; i < code.length; i++) {
      Increment count = Increment.at(code[i]);
      if (count != null && facts.indexOf(count.jump().label) < i) {
        Candidate loop = loop(count);
        if (loop != null) {
          loops.add(loop);
        }
      }
    }
    return loops;
  }

  /** The loop that ends with a count and a jump back; null where it is not one of ours. */
  private Candidate loop(Increment count) {
    JumpInsnNode back = count.jump();
    int head = facts.indexOf(back.label);
    int end = facts.indexOf(back);
    FrameNode frame = Instructions.frameAt(back.label);
    boolean framed = context.version() >= Opcodes.V1_6;
    if (!isEnteredFromAbove(head)
        || framed && (frame == null || !isPlain(frame) || !frame.stack.isEmpty())
        || !isClosed(head, end)) {
      return null;
    }
    Candidate loop = new Candidate(frame, count);
    return isQuiet(loop, head, end) ? loop : null;
  }

  /** Finds the accesses whose checks can wait for the exits, and returns true if there are any. */
  private boolean canDefer(Candidate loop) {
    int head = facts.indexOf(loop.head);
    return followAccesses(loop, head)
        && (context.version() < Opcodes.V1_6 || keepsTypes(loop, head, facts.indexOf(loop.back)));
  }

  /** Returns the accesses that every iteration makes to the same array, or to the same field. */
  private Set<AbstractInsnNode> invariantAccesses(Candidate loop) {
    Set<AbstractInsnNode> invariant = new HashSet<>();
    int head = facts.indexOf(loop.head);
    int end = facts.indexOf(loop.back);
    int reach = head;
    for (int i = head; i < end; i++) {
      int opcode = code[i].getOpcode();
      int depth =
          opcode == Opcodes.GETFIELD
              ? 1
              : opcode == Opcodes.PUTFIELD ? 2 : Elements.depthOfArray(opcode);
      OperandStack<Symbol> frame = (reach > i || depth == 0) ? null : frameOf(i);
      boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
      if ((isStatic && reach <= i) || (frame != null && stays(loop, frame.peek(depth)))) {
        invariant.add(code[i]);
      }
      reach = reachAfter(loop, i, reach);
    }
    return invariant;
  }

  /**
   * Returns the furthest target of a jump inside the loop, up to and including an instruction. An
   * iteration may skip the code before that target.
   */
  private int reachAfter(Candidate loop, int i, int reachBefore) {
    int reach = reachBefore;
    for (LabelNode target : JumpTargets.of(code[i])) {
      int to = facts.indexOf(target);
      reach = to < facts.indexOf(loop.back) ? Math.max(reach, to) : reach;
    }
    return reach;
  }

  /** Whether no value in a frame is uninitialized. */
  private static boolean isPlain(FrameNode frame) {
    for (List<Object> part : Arrays.asList(frame.local, frame.stack)) {
      for (Object type : part == null ? List.of() : part) {
        if (type instanceof LabelNode || type == Opcodes.UNINITIALIZED_THIS) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean isEnteredFromAbove(int head) {
    int i = head - 1;
    while (i >= 0 && !Instructions.isReal(code[i])) {
      i--;
    }
    if (i < 0) {
      return true;
    }
    int opcode = code[i].getOpcode();
    return opcode != Opcodes.GOTO
        && opcode != Opcodes.ATHROW
        && opcode != Opcodes.RET
        && !Instructions.isReturn(opcode)
        && opcode != Opcodes.TABLESWITCH
        && opcode != Opcodes.LOOKUPSWITCH;
  }

  /** Whether nothing but its last jump goes to its head, and nothing outside into it. */
  private boolean isClosed(int head, int end) {
    for (int i = head; i <= end; i++) {
      if (!(code[i] instanceof LabelNode label)) {
        continue;
      }
      for (int from : jumpsTo.getOrDefault(label, List.of())) {
        boolean inside = from >= head && from < end;
        if (i == head ? from != end : !inside || from > i) {
          return false;
        }
      }
      for (TryCatchBlockNode block : facts.method.tryCatchBlocks) {
        if (block.handler == label) {
          return false;
        }
      }
    }
    for (TryCatchBlockNode block : facts.method.tryCatchBlocks) {
      int from = facts.indexOf(block.start);
      int to = facts.indexOf(block.end);
      boolean apart = to <= head || from > end;
      if (!apart && !covers(block, head, end)) {
        return false;
      }
    }
    return true;
  }

  private boolean covers(TryCatchBlockNode block, int head, int end) {
    return facts.indexOf(block.start) <= head && facts.indexOf(block.end) > end;
  }

  /** Looks at what is done in the loop, and notes its ways out. */
  private boolean isQuiet(Candidate loop, int head, int end) {
    for (int i = head; i < end; i++) {
      AbstractInsnNode insn = code[i];
      if (!Instructions.isReal(insn)) {
        continue;
      }
      int opcode = insn.getOpcode();
      if (facts.barred.contains(insn) || !quiet.has(facts.method, insn)) {
        return false;
      }
      if (insn != loop.increment && changes(insn, loop.counter())) {
        return false;
      }
      if (opcode == Opcodes.ASTORE) {
        loop.changing.add(((VarInsnNode) insn).var);
      } else if (Instructions.isReturn(opcode)) {
        loop.returns.add(insn);
      }
      for (LabelNode target : JumpTargets.of(insn)) {
        int to = facts.indexOf(target);
        if (to > facts.indexOf(loop.increment) && to <= end) {
          return false; // past the count
        }
        if (to < head || to > end) {
          if (!(insn instanceof JumpInsnNode jump)) {
            return false;
          }
          loop.exits.add(jump);
        }
      }
    }
    return loop.exits.size() + loop.returns.size() <= MAX_EXITS;
  }

  private static boolean changes(AbstractInsnNode insn, int variable) {
    if (insn instanceof IincInsnNode count) {
      return count.var == variable;
    }
    if (insn instanceof VarInsnNode store && store.getOpcode() >= Opcodes.ISTORE) {
      boolean wide = store.getOpcode() == Opcodes.LSTORE || store.getOpcode() == Opcodes.DSTORE;
      return store.var == variable || wide && store.var + 1 == variable;
    }
    return false;
  }

  /** Finds the accesses of every turn; false where there is none. */
  private boolean followAccesses(Candidate loop, int head) {
    int reach = head;
    int ordinal = 0;
    for (int i = head; code[i] != loop.increment; i++) {
      if (reach <= i && Elements.isAccess(code[i].getOpcode())) {
        CountedLoop.Access access = loop.count.isUnit() ? access(loop, i, ordinal + 1) : null;
        if (access != null && ++ordinal <= MAX_ACCESSES) {
          loop.accesses.add(access);
        } else if (access == null && isOfOneElement(loop, i)) {
          loop.readsOfOne.add(code[i]);
        } else if (access == null) {
          addProgression(loop, i);
        }
      } else if (!loop.count.isUnit() && Elements.isAccess(code[i].getOpcode())) {
        addProgression(loop, i);
      } else if (reach <= i && isOfOne(loop, i)) {
        loop.readsOfOne.add(code[i]);
      }
      reach = reachAfter(loop, i, reach);
    }
    return !loop.accesses.isEmpty() || !loop.progressions.isEmpty();
  }

  /**
   * Adds an access whose index follows the counter. The access that is furthest ahead comes first,
   * so that each element's accesses are checked in the order in which they happened.
   */
  private void addProgression(Candidate loop, int i) {
    OperandStack<Symbol> frame = frameOf(i);
    if (frame == null || unchecked.contains(code[i]) || loop.progressions.size() == MAX_ACCESSES) {
      return;
    }
    boolean store = Elements.isStore(code[i].getOpcode());
    Symbol index = frame.peek(store ? 2 : 1);
    if (index.hasTerm(loop.counter()) && stays(loop, frame.peek(store ? 3 : 2))) {
      int at = 0;
      for (CountedLoop.Progression other : loop.progressions) {
        at += ((long) other.plus() - index.plus()) * loop.count.step() >= 0 ? 1 : 0;
      }
      loop.progressions.add(at, new CountedLoop.Progression(code[i], index.plus()));
    }
  }

  /** Whether an instruction reads a field of an object that is the same in each turn. */
  private boolean isOfOne(Candidate loop, int i) {
    if (code[i].getOpcode() != Opcodes.GETFIELD) {
      return false;
    }
    OperandStack<Symbol> frame = frameOf(i);
    return frame != null && isHeld(loop, frame.peek(1));
  }

  /**
   * Whether a value is the same in each turn whatever other threads do: what is loaded anew may be
   * another object after a race, whose field or element was never checked, unless it comes from a
   * final field.
   */
  private boolean isHeld(Candidate loop, Symbol value) {
    Symbol.Load load = value.load();
    boolean held =
        load == null
            || load.insn() instanceof FieldInsnNode field
                && context.kind(field.owner, field.name, field.desc) == FieldKind.FINAL
                && (load.base() == null || isHeld(loop, load.base()));
    return held && stays(loop, value);
  }

  /** Whether an instruction reads an element that is the same in each turn. */
  private boolean isOfOneElement(Candidate loop, int i) {
    if (Elements.isStore(code[i].getOpcode())) {
      return false;
    }
    OperandStack<Symbol> frame = frameOf(i);
    return frame != null && isHeld(loop, frame.peek(2)) && isHeld(loop, frame.peek(1));
  }

  private CountedLoop.Access access(Candidate loop, int i, int ordinal) {
    if (unchecked.contains(code[i])) {
      return null;
    }
    OperandStack<Symbol> frame = frameOf(i);
    if (frame == null) {
      return null;
    }
    boolean store = Elements.isStore(code[i].getOpcode());
    int depth = store ? 3 : 2;
    Symbol array = frame.peek(depth);
    Symbol index = frame.peek(depth - 1);
    if (index.variable() != loop.counter()
        || Math.abs(index.plus()) > MAX_DISTANCE
        || !stays(loop, array)) {
      return null;
    }
    AbstractInsnNode load = array.load() == null ? null : array.load().insn();
    return new CountedLoop.Access(code[i], array.variable(), load, index.plus(), store, ordinal);
  }

  /**
   * Whether a value is the same in each turn, as far as this thread is concerned: a variable, also
   * with something added, a constant, or what is loaded in the loop from a place that is the same
   * and that the loop does not write.
   */
  private boolean stays(Candidate loop, Symbol value) {
    Symbol.Load load = value.load();
    if (load == null) {
      return value.variable() == Symbol.CONSTANT
          || value.variable() >= 0 && !isChanged(loop, value.variable());
    }
    int from = facts.indexOf(loop.head);
    int to = facts.indexOf(loop.back);
    int place = facts.indexOf(load.insn());
    if (place < from
        || place > to
        || load.base() != null && !stays(loop, load.base())
        || load.index() != null && !stays(loop, load.index())) {
      return false;
    }
    for (int i = from; i < to; i++) {
      if (mayWrite(code[i], load.insn())) {
        return false;
      }
    }
    return true;
  }

  private static boolean mayWrite(AbstractInsnNode insn, AbstractInsnNode load) {
    if (!(load instanceof FieldInsnNode read)) {
      return insn.getOpcode() == Opcodes.AASTORE;
    }
    return insn instanceof FieldInsnNode write
        && (write.getOpcode() == Opcodes.PUTFIELD || write.getOpcode() == Opcodes.PUTSTATIC)
        && write.name.equals(read.name)
        && write.desc.equals(read.desc);
  }

  private OperandStack<Symbol> frameOf(int i) {
    OperandStack<Symbol>[] frames = facts.symbols();
    return frames == null ? null : frames[i];
  }

  private boolean isChanged(Candidate loop, int variable) {
    for (int i = facts.indexOf(loop.head); i < facts.indexOf(loop.back); i++) {
      if (changes(code[i], variable)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether each variable that the frame at the head names keeps its type all through the loop, as
   * far as the frames that are made for its ways out depend on it.
   */
  private boolean keepsTypes(Candidate loop, int head, int end) {
    Object[] types = FrameLocals.slots(loop.frame.local, facts.method.maxLocals);
    boolean handled = !Instructions.handlersOf(facts.method, loop.back).isEmpty();
    for (int i = head; i < end; i++) {
      if (code[i] instanceof VarInsnNode store && store.getOpcode() >= Opcodes.ISTORE) {
        Object there = types[store.var];
        Object type =
            switch (store.getOpcode()) {
              case Opcodes.ISTORE -> Opcodes.INTEGER;
              case Opcodes.LSTORE -> Opcodes.LONG;
              case Opcodes.FSTORE -> Opcodes.FLOAT;
              case Opcodes.DSTORE -> Opcodes.DOUBLE;
              default -> null;
            };
        boolean wide = type == Opcodes.LONG || type == Opcodes.DOUBLE;
        boolean fits = type == null ? !handled && there instanceof String : there == type;
        boolean free = there == Opcodes.TOP && (!wide || types[store.var + 1] == Opcodes.TOP);
        if (!fits && !free) {
          return false;
        }
      }
    }
    for (JumpInsnNode exit : loop.exits) {
      if (Instructions.frameAt(exit.label) == null) {
        return false;
      }
    }
    return types[loop.counter()] == Opcodes.INTEGER && framesKeep(loop, types, head, end);
  }

  /** Whether the frames in a loop name all that its checks need; what else they leave is noted. */
  private boolean framesKeep(Candidate loop, Object[] types, int head, int end) {
    for (int i = head; i < end; i++) {
      if (!(code[i] instanceof FrameNode frame)) {
        continue;
      }
      Object[] there = FrameLocals.slots(frame.local, types.length);
      for (int variable = 0; variable < types.length; variable++) {
        if (types[variable] == there[variable] || types[variable] == Opcodes.TOP) {
          continue;
        }
        if (there[variable] == Opcodes.TOP && needs(loop, variable)) {
          return false;
        }
        if (!(types[variable] instanceof String && there[variable] instanceof String)) {
          loop.changing.add(variable);
        }
      }
    }
    return true;
  }

  /** Whether the checks of a loop use a variable. */
  private static boolean needs(Candidate loop, int variable) {
    return variable == loop.counter()
        || loop.accesses.stream().anyMatch(access -> access.array() == variable);
  }
}
