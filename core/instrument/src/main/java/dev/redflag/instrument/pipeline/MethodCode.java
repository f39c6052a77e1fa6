package dev.redflag.instrument.pipeline;

import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.flow.ProbeStores;
import dev.redflag.instrument.pipeline.MethodHooks.Layer;
import dev.redflag.instrument.pipeline.MethodHooks.Position;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** One feature's view of a method: the code without any hooks, and the means to request hooks. */
public final class MethodCode {

  public final ClassNode owner;
  public final MethodNode method;
  public final AbstractInsnNode[] original;

  /** A free local variable that lives across one call. The following ones hold operands. */
  public final int scratch;

  private final ReceivedClass received;
  private final MethodHooks hooks;

  private final Layer layer;
  private @Nullable Set<AbstractInsnNode> probes;

  MethodCode(ReceivedClass received, MethodNode method, Layer layer) {
    this.received = received;
    this.owner = received.tree();
    this.method = method;
    this.layer = layer;
    this.hooks = received.hooksOf(method);

    this.original = method.instructions.toArray();
    this.scratch = method.maxLocals;
  }

  /** Returns a view with its own local variables, whose hooks go into a layer. */
  public MethodCode in(Layer other) {
    return new MethodCode(received, method, other);
  }

  public ClassShape shape() {
    return received.reader.shape();
  }

  public String className() {
    return owner.name.replace('/', '.');
  }

  /** Returns the line of an instruction. Code before the first line belongs to that line. */
  public int line(int index) {
    for (int i = 0; i < original.length; i++) {
      if (original[i <= index ? index - i : i] instanceof LineNumberNode number) {
        return number.line;
      }
    }
    return -1;
  }

  /** Returns true for the store by which a coverage tool sets a probe. */
  public boolean isProbe(AbstractInsnNode insn) {
    if (probes == null && insn.getOpcode() == Opcodes.BASTORE) {
      probes = ProbeStores.find(original);
    }
    return probes != null && probes.contains(insn);
  }

  /** Returns the instruction that pushes an id that is valid only in this JVM. */
  public AbstractInsnNode number(int id) {
    return new MethodHooks.JvmNumber(id, received.ordinalOf(id));
  }

  public static InsnList list(AbstractInsnNode... code) {
    InsnList list = new InsnList();
    for (AbstractInsnNode insn : code) {
      list.add(insn);
    }
    return list;
  }

  public void before(AbstractInsnNode insn, AbstractInsnNode... code) {
    request(Position.BEFORE, insn, code);
  }

  public void after(AbstractInsnNode insn, AbstractInsnNode... code) {
    request(Position.AFTER, insn, code);
  }

  /** Replaces an instruction. The detector ignores it, so the code must report its effects. */
  public void replace(AbstractInsnNode insn, AbstractInsnNode... code) {
    request(Position.INSTEAD, insn, code);
  }

  /** Runs code at the method's entry, ahead of what was requested earlier. */
  public void atEntry(AbstractInsnNode... code) {
    request(Position.ENTRY, original[0], code);
  }

  /** Runs code, which uses no local variable, when an exception leaves the method. */
  public void onThrow(AbstractInsnNode... code) {
    request(Position.THROW, original[0], code);
  }

  /** Returns the local variable in which {@link #below} keeps the first operand. */
  public int firstOperand() {
    return scratch + 1;
  }

  /** Runs code before an instruction, with the topmost operands set aside. */
  public void below(AbstractInsnNode insn, Type[] operands, AbstractInsnNode... code) {
    int local = firstOperand();
    InsnList around = list(code);
    for (Type operand : operands) {
      around.insert(new VarInsnNode(operand.getOpcode(Opcodes.ISTORE), local));
      around.add(new VarInsnNode(operand.getOpcode(Opcodes.ILOAD), local));
      if (operand.getSort() >= Type.ARRAY) { // in the interpreter, the variable would keep it alive
        around.add(new InsnNode(Opcodes.ACONST_NULL));
        around.add(new VarInsnNode(Opcodes.ASTORE, local));
      }
      local += operand.getSize();
    }
    before(insn, around.toArray());
  }

  /** Keeps this method's new hooks and returns true if they fit. Otherwise it withdraws them. */
  public boolean tryCommit() {
    boolean fit = hooks.fit();
    hooks.settle(fit);
    return fit;
  }

  private void request(Position position, AbstractInsnNode insn, AbstractInsnNode[] code) {
    for (AbstractInsnNode part : code) {
      if (part instanceof VarInsnNode local && local.var >= scratch) {
        method.maxLocals = Math.max(method.maxLocals, local.var + 2);
      }
    }
    if (code.length > 0) {
      hooks.requests.add(
          new MethodHooks.Request(
              layer, position, method.instructions.indexOf(insn), Arrays.asList(code)));
    }
  }
}
