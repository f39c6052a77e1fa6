package dev.redflag.instrument.weave.emit;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.flow.MethodFacts;
import dev.redflag.instrument.optimize.MethodPlan;
import dev.redflag.runtime.site.AccessShape;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/** A method while hooks are inserted into it, and the position that is being instrumented. */
@NullMarked
public final class Body {
  /** The site and source line of an access that is checked when its loop exits. */
  public record DeferredCheck(int site, int line) {}

  private static final DeferredCheck NO_CHECK = new DeferredCheck(0, 0);

  public final ClassPlan classPlan;
  public final ClassContext context;
  public final MethodFacts facts;
  public final MethodPlan plan;
  public final MethodNode method;
  public final InsnList code;
  public final HookLocals locals;
  public final GuardedCalls guarded;

  /** Whether the hooks must be short, because the method is long. */
  public final boolean compact;

  private final boolean methodChecked;
  private final Map<AbstractInsnNode, DeferredCheck> deferredChecks = new HashMap<>();
  private boolean needsExpandedFrames;

  // The current position.
  private int line;
  private int index;
  private @Nullable AbstractInsnNode current;
  private boolean checked;

  /**
   * Starts at the entry of a method.
   *
   * @param checked whether accesses are checked. Synchronization is always tracked.
   */
  public Body(
      ClassPlan classPlan, MethodFacts facts, MethodPlan plan, boolean checked, boolean compact) {
    this.classPlan = classPlan;
    this.context = classPlan.context();
    this.facts = facts;
    this.plan = plan;
    this.method = facts.method;
    this.code = method.instructions;
    this.locals = new HookLocals(method.maxLocals);
    this.compact = compact;
    this.methodChecked = checked;
    this.needsExpandedFrames = plan.needsExpandedFrames();
    this.guarded = new GuardedCalls(this);
    moveToEntry();
  }

  /** Moves to the method entry, which is the position of hooks that surround the whole method. */
  public void moveToEntry() {
    line = firstLine(facts.original);
    index = 0;
    current = null;
    checked = methodChecked;
  }

  private static int firstLine(AbstractInsnNode[] code) {
    for (AbstractInsnNode insn : code) {
      if (insn instanceof LineNumberNode number) {
        return number.line;
      }
    }
    return -1;
  }

  /** Sets the source line of the instructions that follow. */
  public void moveToLine(int line) {
    this.line = line;
  }

  /** Moves to an instruction, whose original bytecode index is {@code index}, or -1 if unknown. */
  public void moveTo(AbstractInsnNode insn, int index) {
    this.index = index;
    current = insn;
    checked = methodChecked && classPlan.checks(method, index);
  }

  /** Returns the current source line, or -1 if it is unknown. */
  public int line() {
    return line;
  }

  /** Whether an access at the current position is checked. */
  public boolean isChecked() {
    return checked;
  }

  /** Registers a lock operation or a call at the current position, and returns its site. */
  public int site(@Nullable String owner, @Nullable String name, @Nullable String descriptor) {
    return register(owner, name, descriptor, false, 0);
  }

  /** Registers the element or field accesses that the current call makes, and returns the site. */
  public int callSite() {
    return register(null, null, null, false, AccessShape.BY_CALL);
  }

  /** Registers the reads of its array by a stream that the current call constructs. */
  public int wrapperSite(String stream) {
    return register(stream, "read", "()I", false, AccessShape.BY_WRAPPER);
  }

  /** Registers an array access at the current position, and returns its site. */
  public int elementSite(@Nullable String arrayType) {
    return register(arrayType, null, null, false, shape());
  }

  /** Registers a field access at the current position, and returns its site. */
  public int fieldSite(String owner, String name, String descriptor, boolean isStatic) {
    return register(owner, name, descriptor, isStatic, shape());
  }

  private long shape() {
    return current == null ? 0 : plan.shapes().getOrDefault(current, 0L);
  }

  private int register(
      @Nullable String owner,
      @Nullable String name,
      @Nullable String descriptor,
      boolean isStatic,
      long accessShape) {
    return classPlan
        .sites()
        .register(
            method.name, line, index, owner, name, descriptor, isStatic, checked, accessShape);
  }

  /** Records the site of the current access, for the range check at the exits of its loop. */
  public void deferCheck(AbstractInsnNode access, int site) {
    deferredChecks.put(access, new DeferredCheck(site, line));
  }

  /** Returns the check that was deferred for an access. Its site is 0 if there is none. */
  public DeferredCheck deferredCheck(AbstractInsnNode access) {
    return deferredChecks.getOrDefault(access, NO_CHECK);
  }

  /** Requests that the class be read again, unless its frames are expanded already. */
  public void requireExpandedFrames() {
    needsExpandedFrames |= !facts.expanded;
  }

  public boolean needsExpandedFrames() {
    return needsExpandedFrames;
  }

  /**
   * Starts an exception handler after the last instruction. Its frame has the exception on the
   * stack and exactly the given locals.
   */
  public Emitter handler(LabelNode handler, List<Object> frameLocals) {
    code.add(handler);
    if (context.version() >= Opcodes.V1_6) {
      code.add(
          new FrameNode(
              facts.expanded ? Opcodes.F_NEW : Opcodes.F_FULL,
              frameLocals.size(),
              frameLocals.toArray(),
              1,
              new Object[] {"java/lang/Throwable"}));
    }
    return Emitter.atEnd(code);
  }

  /** Makes existing handlers also cover inserted code that lies outside their ranges. */
  public void extend(List<TryCatchBlockNode> handlers, LabelNode from, LabelNode to) {
    for (TryCatchBlockNode block : handlers) {
      method.tryCatchBlocks.add(new TryCatchBlockNode(from, to, block.handler, block.type));
    }
  }

  /** Inserts a label directly after an instruction, before any labels that are already there. */
  public LabelNode labelAfter(AbstractInsnNode insn) {
    LabelNode label = new LabelNode();
    code.insert(insn, label);
    return label;
  }
}
