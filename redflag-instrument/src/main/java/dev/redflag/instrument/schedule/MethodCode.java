package dev.redflag.instrument.schedule;

import dev.redflag.runtime.site.Site;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** One method, with the means to insert calls of hooks into it. */
@NullMarked
public final class MethodCode {
  private static final String HOOK = "java/redflag/ScheduleHook";

  static final String TWO_OBJECTS_AND_INT = "(Ljava/lang/Object;Ljava/lang/Object;I)V";

  public final ClassNode owner;
  public final MethodNode method;

  /** The instructions before this pass changed them. */
  public final AbstractInsnNode[] original;

  private final int[] lines;

  /** A free local variable that lives across one call. The following ones hold operands. */
  final int scratch;

  public boolean changed;

  public MethodCode(ClassNode owner, MethodNode method) {
    this.owner = owner;
    this.method = method;
    this.original = method.instructions.toArray();
    this.scratch = method.maxLocals;
    this.lines = new int[original.length];
    int line = -1;
    for (int i = 0; i < original.length; i++) {
      if (original[i] instanceof LineNumberNode number) {
        if (line < 0) {
          Arrays.fill(lines, 0, i, number.line); // the hooks of the method's entry come first
        }
        line = number.line;
      }
      lines[i] = line;
    }
  }

  public String className() {
    return owner.name.replace('/', '.');
  }

  public int line(int index) {
    return lines[index];
  }

  /** Returns the site of an original instruction, which names the call if one is given. */
  Site site(int index, @Nullable MethodInsnNode call) {
    return new Site(
        className(),
        method.name,
        owner.sourceFile,
        lines[index],
        -1,
        null,
        call == null ? null : call.owner.replace('/', '.'),
        call == null ? null : call.name,
        call == null ? null : call.desc,
        false);
  }

  public static boolean isHook(MethodInsnNode call) {
    return call.owner.startsWith("java/redflag/");
  }

  /** Returns whether an instruction is the hook that follows the entry into a monitor. */
  static boolean isMonitorEntry(AbstractInsnNode insn) {
    return insn instanceof MethodInsnNode call
        && isHook(call)
        && call.name.equals("monitorEntered");
  }

  static boolean isVirtual(MethodInsnNode call) {
    return call.getOpcode() == Opcodes.INVOKEVIRTUAL || call.getOpcode() == Opcodes.INVOKEINTERFACE;
  }

  static AbstractInsnNode hook(String name, String descriptor) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOK, name, descriptor, false);
  }

  static AbstractInsnNode push(int value) {
    return (value >= 0 && value <= 5)
        ? new InsnNode(Opcodes.ICONST_0 + value)
        : new LdcInsnNode(value);
  }

  public static InsnList list(AbstractInsnNode... code) {
    InsnList list = new InsnList();
    for (AbstractInsnNode insn : code) {
      list.add(insn);
    }
    return list;
  }

  public void before(AbstractInsnNode insn, AbstractInsnNode... code) {
    method.instructions.insertBefore(insn, list(code));
    changed = true;
  }

  public void after(AbstractInsnNode insn, AbstractInsnNode... code) {
    method.instructions.insert(insn, list(code));
    changed = true;
  }

  /** Returns the local variable in which {@link #below} keeps the first operand. */
  public int firstOperand() {
    return scratch + 1;
  }

  /** Inserts code before an instruction, and runs it with the topmost operands set aside. */
  public void below(AbstractInsnNode insn, Type[] operands, AbstractInsnNode... code) {
    int local = scratch + 1;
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
    method.instructions.insertBefore(insn, around);
    method.maxLocals = Math.max(method.maxLocals, local);
    changed = true;
  }

  /** Calls a hook before a call, with its receiver, its first argument or null, and a number. */
  void passReceiver(MethodInsnNode call, boolean withArgument, String hook, int number) {
    below(
        call,
        Type.getArgumentTypes(call.desc),
        new InsnNode(Opcodes.DUP),
        withArgument
            ? new VarInsnNode(Opcodes.ALOAD, scratch + 1)
            : new InsnNode(Opcodes.ACONST_NULL),
        push(number),
        hook(hook, TWO_OBJECTS_AND_INT));
  }
}
