package dev.redflag.instrument.weave.emit;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.link.Placeholders;
import dev.redflag.runtime.site.ClassRecord;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Puts instructions into a method one after the other, right before or right after an instruction
 * that is there. Its callers show the operand stack beside each line, top to the right.
 */
public final class Emitter {
  /**
   * The descriptor of each hook's twin, by ordinal. ASM hashes each new string that it is given.
   */
  private static final String[] TWINS = new String[Hooks.values().length];

  static {
    for (Hooks hook : Hooks.values()) {
      TWINS[hook.ordinal()] = hook.descriptorWithThread();
    }
  }

  private final InsnList code;

  /** The next instruction goes right before this one, if it is not null. */
  private final AbstractInsnNode following;

  /** The next instruction goes right after this one, if {@link #following} is null. */
  private AbstractInsnNode preceding;

  private Emitter(InsnList code, AbstractInsnNode following, AbstractInsnNode preceding) {
    this.code = code;
    this.following = following;
    this.preceding = preceding;
  }

  /** Emits before an instruction, behind the labels and frames that stand before it. */
  public static Emitter before(InsnList code, AbstractInsnNode insn) {
    return new Emitter(code, insn, null);
  }

  /** Emits after an instruction, ahead of the labels and frames that stand behind it. */
  public static Emitter after(InsnList code, AbstractInsnNode insn) {
    return new Emitter(code, null, insn);
  }

  /** Emits at the start, ahead of the first label: what jumps there does not run it again. */
  public static Emitter atStart(InsnList code) {
    return new Emitter(code, code.getFirst(), null);
  }

  /** Emits at the end. */
  public static Emitter atEnd(InsnList code) {
    return new Emitter(code, null, code.getLast());
  }

  public Emitter add(AbstractInsnNode insn) {
    if (following != null) {
      code.insertBefore(following, insn);
    } else {
      code.insert(preceding, insn);
      preceding = insn;
    }
    return this;
  }

  /** An instruction without operands in the code. */
  public Emitter op(int opcode) {
    return add(new InsnNode(opcode));
  }

  /** A load or store of a local variable. */
  public Emitter local(int opcode, int variable) {
    return add(new VarInsnNode(opcode, variable));
  }

  /** An access to a field. */
  public Emitter field(int opcode, String owner, String name, String descriptor) {
    return add(new FieldInsnNode(opcode, owner, name, descriptor));
  }

  /** Pushes an int. */
  public Emitter push(int value) {
    return add(Instructions.push(value));
  }

  /** Pushes an int that is derived from the program, and so may look like a placeholder. */
  public Emitter pushProgramValue(int value) {
    if (value == (short) value) {
      return push(value);
    }
    return push(value & ~Placeholders.MARK).push(value & Placeholders.MARK).op(Opcodes.IOR);
  }

  /** Pushes the number of a class. */
  public Emitter pushClassNumber(Body body, ClassRecord record) {
    return push(body.classPlan.placeholders().ofClass(record));
  }

  /** Pushes the class that holds the code, which runs: it need not be loaded for it. */
  public Emitter pushClass(ClassContext context) {
    if (context.version() >= Opcodes.V1_5) {
      return add(new LdcInsnNode(Type.getObjectType(context.internalName())));
    }
    add(new LdcInsnNode(context.record().name));
    return add(
        new MethodInsnNode(
            Opcodes.INVOKESTATIC,
            "java/lang/Class",
            "forName",
            "(Ljava/lang/String;)Ljava/lang/Class;",
            false));
  }

  /** Pushes the thread's state. */
  public Emitter pushThread(Body body) {
    return body.locals.thread() < 0
        ? call(Hooks.THREAD)
        : local(Opcodes.ALOAD, body.locals.thread());
  }

  /**
   * Calls a hook; where the method keeps the thread's state, its twin that takes it last, if there
   * is one.
   */
  public Emitter call(@Nullable Body body, Hooks hook) {
    String twin = (body == null || body.locals.thread() < 0) ? null : TWINS[hook.ordinal()];
    return twin == null
        ? call(hook)
        : local(Opcodes.ALOAD, body.locals.thread())
            .add(new MethodInsnNode(Opcodes.INVOKESTATIC, Hooks.OWNER, hook.method, twin, false));
  }

  /** Calls a hook. */
  public Emitter call(Hooks hook) {
    return add(
        new MethodInsnNode(Opcodes.INVOKESTATIC, Hooks.OWNER, hook.method, hook.descriptor, false));
  }
}
