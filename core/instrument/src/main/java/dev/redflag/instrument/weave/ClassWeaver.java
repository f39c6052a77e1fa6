package dev.redflag.instrument.weave;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.classfile.Members;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.classfile.WovenClassWriter;
import dev.redflag.instrument.config.CallTables;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.flow.MethodFacts;
import dev.redflag.instrument.link.RelocatingTables;
import dev.redflag.instrument.optimize.MethodPlan;
import dev.redflag.instrument.optimize.MethodPlanner;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.ClassPlan;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.CodeSizeEvaluator;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Weaves one class. Branches live inside the hooks, so that the frames of the class stay as they
 * are and no class of the program needs to be loaded.
 */
public final class ClassWeaver extends ClassVisitor {
  /** HotSpot never compiles a longer method. */
  private static final int COMPILED_SIZE = 8_000;

  /** The class file's limit is 65,535; what the estimate may miss stays below it. */
  private static final int MAX_SIZE = 65_000;

  /**
   * Bytes for each instruction, label or line of a method that is woven: more than any program has.
   */
  private static final int BYTES_A_WOVEN_INSTRUCTION = 32;

  /** The longest instruction other than a switch is a conditional jump that had to be widened. */
  private static final int MAX_INSTRUCTION_SIZE = 8;

  private final RecordedMethod.Reader reader;
  private final ClassPlan plan;
  private final Amount amount;
  private final MethodPlanner planner;
  private final UnaryOperator<MethodVisitor> output;
  private final CallTables tables;
  private final List<Coverage.Lightened> lightened;
  private WovenClassWriter writer;
  private boolean expanded;
  private boolean wantsFrames;
  private boolean woven;

  /** What features have requested for the current method; null if the class has no requests. */
  private MethodHooks hooks;

  /** How much is woven into a class. */
  public enum Amount {
    /** All that its scope says. */
    WHOLE,
    /** Hooks at synchronization, and the members. */
    SYNC_ONLY,
    /** The members alone, so that a class that has them can be retransformed. */
    MEMBERS
  }

  private ClassWeaver(
      ClassPlan plan,
      MethodPlanner planner,
      UnaryOperator<MethodVisitor> output,
      Amount amount,
      CallTables tables,
      List<Coverage.Lightened> lightened) {
    super(Opcodes.ASM9);
    this.reader = plan.reader();
    this.plan = plan;
    this.amount = amount;
    this.planner = planner;
    this.output = output;
    this.tables = RelocatingTables.of(tables, plan.placeholders());
    this.lightened = lightened;
  }

  /**
   * Weaves a class.
   *
   * @param planner plans each method whose accesses are checked
   * @param output wraps the visitor that receives each woven method
   * @param members whether the class has the members of its record
   * @param lightened is given the methods that got fewer hooks than they need
   * @return the woven bytes with placeholders, or null where there was nothing to weave
   */
  public static byte[] weave(
      ClassPlan plan,
      MethodPlanner planner,
      UnaryOperator<MethodVisitor> output,
      boolean members,
      Amount amount,
      CallTables tables,
      List<Coverage.Lightened> lightened) {
    boolean expanded = plan.isOptimized() || plan.received() != null;
    ClassWeaver weaver = new ClassWeaver(plan, planner, output, amount, tables, lightened);
    weaver.pass(expanded);
    if (weaver.wantsFrames && !expanded) { // see ExitWeaver and HookLocals
      lightened.clear();
      weaver.pass(true);
    }
    if (members) {
      weaver.woven |= !Members.names(plan.context().record()).isEmpty();
      Members.declare(plan.context().record(), weaver.writer);
    }
    return weaver.woven ? weaver.writer.toByteArray() : null;
  }

  /** Weaves all methods into a new writer. */
  private void pass(boolean expandsFrames) {
    expanded = expandsFrames;
    writer = new WovenClassWriter(reader);
    cv = writer;
    woven = plan.received() != null;
    if (plan.received() == null) {
      reader.accept(this, expanded ? ClassReader.EXPAND_FRAMES : 0);
    } else {
      plan.received().accept(this, writer);
    }
  }

  @Override
  public void visitSource(String source, String debug) {
    plan.sites().setSourceFile(source);
    super.visitSource(source, debug);
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    MethodVisitor to = super.visitMethod(access, name, descriptor, signature, exceptions);
    if ((amount == Amount.MEMBERS && plan.received() == null)
        || (access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) != 0) {
      return to;
    }
    if (plan.isReference() && (name.startsWith("<") || (access & Opcodes.ACC_STATIC) != 0)) {
      return to; // the JDK's own: it makes the object
    }
    return new RecordedMethod(reader, access, name, descriptor, signature, exceptions) {
      @Override
      public void visitEnd() {
        super.visitEnd();
        if (!wantsFrames || expanded) { // else all is done again
          finish(this, to);
        }
      }
    };
  }

  private void finish(RecordedMethod method, MethodVisitor to) {
    MethodNode node = method.withoutSubroutines();
    hooks = plan.received() == null ? null : plan.received().hooksOf(method);
    int[] indices =
        hooks != null ? hooks.indices() : method.hasSubroutines() ? null : method.indices();
    boolean compresses = expanded && plan.context().version() >= Opcodes.V1_6;
    MethodVisitor next =
        compresses ? new FrameCompressor(to, plan.context().internalName(), node) : to;
    sized(node, indices).accept(output.apply(next));
  }

  /** Weaves a method as much as its size allows. */
  private MethodNode sized(MethodNode method, int[] indices) {
    if (amount == Amount.MEMBERS) {
      return withRequestedHooks(method);
    }
    boolean checked = amount == Amount.WHOLE && plan.checks(method.name);
    if (method.instructions.size() * BYTES_A_WOVEN_INSTRUCTION < COMPILED_SIZE) {
      weave(method, indices, checked, plan.isReference() || plan.isSelective());
      return method;
    }
    boolean compiled =
        (hooks == null || !plan.received().checksInPlace())
            && fits(method, COMPILED_SIZE)
            && !method.name.equals("<clinit>"); // runs once
    // The hooks of features must not cost a method the checks that it has without them.
    int limit =
        compiled
            ? Math.min(MAX_SIZE, COMPILED_SIZE + (hooks == null ? 0 : hooks.size()))
            : MAX_SIZE;
    MethodNode unwoven = hooks == null ? null : copy(method);
    weave(method, indices, checked, plan.isSelective());
    if (fits(method, limit)) {
      return method;
    }
    MethodNode plain = unwoven == null ? readAgain(method) : unwoven;
    if (checked) {
      MethodNode compact = copy(plain);
      weave(compact, indices, true, true);
      if (fits(compact, limit)) {
        return compact;
      }
      MethodNode light = copy(plain);
      weave(light, indices, false, true);
      if (fits(light, MAX_SIZE)) {
        lightened(method, "with checks of its accesses the method would be too large");
        return light;
      }
    } else if (fits(method, MAX_SIZE)) {
      return method;
    }
    lightened(method, "with hooks at its synchronization the method would be too large");
    return withRequestedHooks(plain);
  }

  private MethodNode withRequestedHooks(MethodNode method) {
    if (hooks != null) {
      hooks.insertAll(method, plan.placeholders());
    }
    return method;
  }

  private void lightened(MethodNode method, String reason) {
    lightened.add(new Coverage.Lightened(plan.className(), method.name + method.desc, reason));
  }

  private void weave(MethodNode method, int[] indices, boolean checked, boolean compact) {
    ClassContext context = plan.context();
    MethodFacts facts =
        new MethodFacts(context.internalName(), method, expanded, plan.scope().hidden());
    MethodPlan methodPlan = checked ? planner.plan(facts, compact) : MethodPlan.EMPTY;
    Body body = new Body(plan, facts, methodPlan, checked, compact);
    wantsFrames |= context.version() >= Opcodes.V1_6 && ExitWeaver.reusesThis(body);
    woven |= new MethodWeaver(body, tables).weave(indices, hooks);
    wantsFrames |= body.needsExpandedFrames();
  }

  /** Returns a method without its hooks. That is so rarely needed that no copy is kept for it. */
  private MethodNode readAgain(MethodNode woven) {
    int flags = expanded ? ClassReader.EXPAND_FRAMES : 0;
    for (MethodNode method : reader.decode(Set.of(woven.name), flags).methods) {
      if (method.desc.equals(woven.desc)) {
        return ((RecordedMethod) method).withoutSubroutines();
      }
    }
    throw new IllegalStateException("no method " + woven.name);
  }

  private static MethodNode copy(MethodNode method) {
    MethodNode copy =
        new MethodNode(
            Opcodes.ASM9,
            method.access,
            method.name,
            method.desc,
            method.signature,
            method.exceptions.toArray(new String[0]));
    method.accept(copy);
    return copy;
  }

  private static boolean fits(MethodNode method, int limit) {
    int bound = 0;
    for (AbstractInsnNode insn = method.instructions.getFirst();
        insn != null;
        insn = insn.getNext()) {
      int opcode = insn.getOpcode();
      if (opcode == Opcodes.TABLESWITCH || opcode == Opcodes.LOOKUPSWITCH) {
        return sizeOf(method) <= limit;
      }
      bound += opcode < 0 ? 0 : MAX_INSTRUCTION_SIZE;
    }
    return bound <= limit || sizeOf(method) <= limit;
  }

  private static int sizeOf(MethodNode method) {
    CodeSizeEvaluator evaluator = new CodeSizeEvaluator(null);
    method.instructions.accept(evaluator);
    return evaluator.getMaxSize();
  }
}
