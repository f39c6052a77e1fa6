package dev.redflag.instrument.weave;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Weaves how long a method keeps the stamp of an optimistic read in a variable: from where it gets
 * it, for as long as a call may follow that is handed it. Only the code tells whether a read behind
 * one validation has another one to come.
 */
final class StampWeaver {
  /**
   * By name alone: locks are extended and wrapped, and the hook knows a stamp from other numbers.
   */
  private static final Set<String> GIVING =
      Set.of("tryOptimisticRead", "tryConvertToOptimisticRead");

  private record Edge(int from, int to) {}

  /**
   * A stamp: the store into its variable, whether only its lock gets it, and the first instructions
   * that are done with it.
   */
  private record Kept(VarInsnNode store, boolean confined, List<AbstractInsnNode> ends) {}

  private final Body body;
  private final AbstractInsnNode[] code;
  private final List<Edge> edges = new ArrayList<>();
  private final List<Kept> kept = new ArrayList<>();

  /** Calls whose stamp the method never validates and hands to nobody. */
  private final List<MethodInsnNode> discarded = new ArrayList<>();

  private final List<Integer> sites = new ArrayList<>();

  /** Null until a stamp is met. */
  private Frame<SourceValue>[] frames;

  /** To be made before anything is woven. */
  StampWeaver(Body body, AbstractInsnNode[] code) {
    this.body = body;
    this.code = code;
    try {
      for (AbstractInsnNode insn : code) {
        if (insn instanceof MethodInsnNode call && GIVING.contains(call.name)) {
          follow(call);
        }
      }
    } catch (AnalyzerException e) {
      kept.clear(); // odd beyond our reading: each stamp ends with the first look
    }
  }

  private void follow(MethodInsnNode call) throws AnalyzerException {
    AbstractInsnNode next = Instructions.nextReal(call);
    if (next.getOpcode() == Opcodes.GOTO) { // s = wanted ? stamp : 0
      next = Instructions.nextReal(((JumpInsnNode) next).label);
    }
    boolean copied = next.getOpcode() == Opcodes.DUP2; // (s = stamp) != 0
    if (copied) {
      next = Instructions.nextReal(next);
    }
    boolean unused;
    if (next.getOpcode() == Opcodes.LSTORE) {
      boolean validated = follow(body.code.indexOf(next));
      unused =
          !validated
              && isConfined(((VarInsnNode) next).var)
              && (!copied || ignores(Instructions.nextReal(next)));
    } else {
      unused = !copied && ignores(next);
    }
    // A wrapper with the same method name may remember the stamp itself.
    if (unused && call.owner.equals("java/util/concurrent/locks/StampedLock")) {
      discarded.add(call);
    }
  }

  /** Whether an instruction drops, prints or merely tests the stamp on top of the stack. */
  private static boolean ignores(AbstractInsnNode next) {
    if (next instanceof MethodInsnNode call) {
      return call.owner.equals("java/io/PrintStream")
          || JdkFact.VALIDATES_NO_STAMP.holdsFor(call.name);
    }
    if (next instanceof InvokeDynamicInsnNode dynamic) {
      return dynamic.bsm.getOwner().equals("java/lang/invoke/StringConcatFactory");
    }
    return next.getOpcode() == Opcodes.POP2
        || (next.getOpcode() == Opcodes.LCONST_0
            && Instructions.nextReal(next).getOpcode() == Opcodes.LCMP);
  }

  /** Follows a stamp from its store, and returns whether a validation may follow. */
  private boolean follow(int store) throws AnalyzerException {
    if (frames == null) {
      frames = new Flow().analyze(body.context.internalName(), body.method);
    }
    VarInsnNode into = (VarInsnNode) code[store];
    BitSet live = live(into.var);
    if (live.get(store + 1) && !body.facts.isConstructor()) {
      List<AbstractInsnNode> ends = new ArrayList<>();
      for (Edge edge : edges) {
        if (live.get(edge.from) && !live.get(edge.to)) {
          AbstractInsnNode end = placeOfHook(code[edge.to]);
          if (!ends.contains(end)) {
            ends.add(end);
          }
        }
      }
      kept.add(new Kept(into, isConfined(into.var), ends));
    }
    return live.get(store + 1);
  }

  /** Not in a handler that covers itself, as of {@code finally}: C1 compiles no call there. */
  private AbstractInsnNode placeOfHook(AbstractInsnNode from) {
    AbstractInsnNode at = Instructions.isReal(from) ? from : Instructions.nextReal(from);
    for (TryCatchBlockNode block : Instructions.handlersOf(body.method, at)) {
      if (Instructions.nextReal(block.handler) == at && Instructions.nextReal(block.end) != null) {
        return Instructions.nextReal(block.end);
      }
    }
    return at;
  }

  /** The instructions from which a look at what a variable holds may follow. */
  private BitSet live(int variable) {
    BitSet live = new BitSet();
    for (int i = 0; i < code.length; i++) {
      live.set(i, looks(i, variable));
    }
    for (int before = 0; before != live.cardinality(); ) {
      before = live.cardinality();
      for (int i = edges.size() - 1; i >= 0; i--) {
        Edge edge = edges.get(i);
        if (live.get(edge.to) && !is(code[edge.from], Opcodes.LSTORE, variable)) {
          live.set(edge.from);
        }
      }
    }
    return live;
  }

  private boolean looks(int at, int variable) {
    Frame<SourceValue> frame = frames[at];
    if (frame == null || !(code[at] instanceof MethodInsnNode call) || !mayValidate(call)) {
      return false;
    }
    for (int depth = Type.getArgumentTypes(call.desc).length; depth > 0; depth--) {
      for (AbstractInsnNode source : frame.getStack(frame.getStackSize() - depth).insns) {
        if (is(source, Opcodes.LLOAD, variable)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether each load of a variable is compared with zero, or goes to a method of a lock. */
  private boolean isConfined(int variable) {
    for (AbstractInsnNode insn : code) {
      if (is(insn, Opcodes.LLOAD, variable) && !usesUp(Instructions.nextReal(insn))) {
        return false;
      }
    }
    return true;
  }

  private static boolean usesUp(AbstractInsnNode next) {
    return ignores(next)
        || (next instanceof MethodInsnNode call
            && (call.name.equals("validate") || call.name.startsWith("tryConvertTo")));
  }

  private static boolean mayValidate(MethodInsnNode call) {
    return !JdkFact.VALIDATES_NO_STAMP.holdsFor(call.name)
        && (!call.owner.startsWith("java/") || call.owner.startsWith("java/util/"));
  }

  private static boolean is(AbstractInsnNode insn, int opcode, int variable) {
    return insn.getOpcode() == opcode && ((VarInsnNode) insn).var == variable;
  }

  /** Weaves starts and ends; before the hooks of accesses, which are to stand behind an end. */
  void weave() {
    for (MethodInsnNode call : discarded) {
      int site = body.site(null, null, null);
      Emitter.after(body.code, call) //    stamp
          .op(Opcodes.DUP2)
          .push(1)
          .push(site) //                   stamp stamp confined site
          .call(Hooks.STAMP_KEPT)
          .push(site)
          .call(Hooks.STAMP_DONE); //      stamp
    }
    for (Kept stamp : kept) {
      int site = body.site(null, null, null);
      sites.add(site);
      for (AbstractInsnNode end : stamp.ends) {
        boolean named = end.getOpcode() == Opcodes.NEW; // by frames, through the label before it
        Emitter at = named ? Emitter.after(body.code, end) : Emitter.before(body.code, end);
        at.push(site).call(Hooks.STAMP_DONE);
      }
      Emitter.after(body.code, stamp.store)
          .local(Opcodes.LLOAD, stamp.store.var)
          .push(stamp.confined ? 1 : 0)
          .push(site) // stamp confined site
          .call(Hooks.STAMP_KEPT);
    }
  }

  /** Weaves the end by an exception that leaves the method; when all else stands. */
  void guard() {
    if (sites.isEmpty()) {
      return;
    }
    LabelNode from = new LabelNode();
    LabelNode handler = new LabelNode();
    body.code.insert(from);
    body.method.tryCatchBlocks.add(new TryCatchBlockNode(from, handler, handler, null));
    Emitter end = body.handler(handler, List.of()); // throwable
    for (int site : sites) {
      end.push(site).call(Hooks.STAMP_DONE);
    }
    end.op(Opcodes.ATHROW);
  }

  /** Follows the values, and notes the edges. */
  private final class Flow extends Analyzer<SourceValue> {
    Flow() {
      super(new SourceInterpreter());
    }

    @Override
    protected void newControlFlowEdge(int from, int to) {
      edges.add(new Edge(from, to));
    }

    @Override
    protected boolean newControlFlowExceptionEdge(int from, int to) {
      return edges.add(new Edge(from, to));
    }
  }
}
