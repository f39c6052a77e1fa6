package dev.redflag.instrument.sharing;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.runtime.site.ClassUse;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Gives a class that is written for several threads a field for the last user of an instance, and
 * the hooks that compare it with the current thread.
 *
 * @param hasUserField whether the class gets the field. A redefinition must not change that.
 */
public record SharingWeaver(ClassSummary summary, boolean hasUserField) {
  /** Requests the field and the hooks, and returns false if they do not fit. */
  public boolean tryWeave(ReceivedClass received) {
    for (MethodCode code : received.methods(MethodHooks.Layer.INNER)) {
      String name = code.method.name;
      if (!name.equals("<clinit>")
          && !name.equals("finalize")
          && (code.method.access & Opcodes.ACC_BRIDGE) == 0) {
        weaveEntry(code);
        for (AbstractInsnNode insn : code.original) {
          if (insn instanceof FieldInsnNode field) {
            weaveField(code, field);
          }
        }
      }
    }
    if (!received.tryCommit()) {
      return false;
    } else if (hasUserField) {
      int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_TRANSIENT | Opcodes.ACC_SYNTHETIC;
      received.addField(new FieldNode(access, ClassUse.USER_FIELD, "J", null, null));
    }
    return true;
  }

  /** Makes the concurrent receiver in the class of a method reference count for its host. */
  public static void weaveReference(ReceivedClass received, ClassUse host) {
    for (MethodCode code : received.methods(MethodHooks.Layer.INNER)) {
      for (AbstractInsnNode insn : code.original) {
        if (insn.getOpcode() == Opcodes.GETFIELD
            && SharedTypes.holdsConcurrent(((FieldInsnNode) insn).desc)) {
          code.after(
              insn,
              new InsnNode(Opcodes.DUP),
              code.number(host.id),
              hook("usingCaptured", "(Ljava/lang/Object;I)V"));
        }
      }
    }
  }

  private void weaveEntry(MethodCode code) {
    String name = code.owner.name;
    if ((code.method.access & Opcodes.ACC_STATIC) != 0) {
      // A class without state can only lock what it is given, so running its code shares it.
      if ((code.method.access & Opcodes.ACC_SYNCHRONIZED) != 0
          || (summary.synchronizes() && summary.isStateless())) {
        code.atEntry(code.number(useOf(name).id), hook("usingStatics", "(I)V"));
      }
    } else if (hasUserField && code.method.name.equals("<init>")) {
      // A constructor may set a field of its own class before it calls super().
      code.atEntry(
          new VarInsnNode(Opcodes.ALOAD, 0),
          hook("creator", "()J"),
          new FieldInsnNode(Opcodes.PUTFIELD, name, ClassUse.USER_FIELD, "J"));
    } else if (hasUserField) {
      code.atEntry(
          new VarInsnNode(Opcodes.ALOAD, 0),
          new InsnNode(Opcodes.DUP),
          new FieldInsnNode(Opcodes.GETFIELD, name, ClassUse.USER_FIELD, "J"), // this, user
          code.number(useOf(name).id),
          hook("using", "(Ljava/lang/Object;JI)V"));
    }
  }

  private void weaveField(MethodCode code, FieldInsnNode field) {
    int opcode = field.getOpcode();
    boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
    boolean isOwn = field.owner.equals(code.owner.name);
    String declaring =
        (isOwn && !summary.declared().contains(field.name)) ? summary.superName() : field.owner;
    boolean ofOther =
        SharedTypes.isStateOfOther(code.owner.name, opcode, declaring, field.name, field.desc);
    // Compilers put lambdas and accessors into static methods, which take the instance.
    boolean inStaticMethod =
        opcode == Opcodes.GETFIELD
            && (code.method.access & Opcodes.ACC_STATIC) != 0
            && field.name.indexOf('$') < 0;
    if (isStatic
        && (ofOther || (hasUserField && isOwn && summary.staticState().contains(field.name)))) {
      code.before(field, code.number(useOf(declaring).id), hook("usingStatics", "(I)V"));
    } else if ((ofOther && mayHaveUserField(field)) || (hasUserField && isOwn && inStaticMethod)) {
      code.before(
          field,
          new InsnNode(Opcodes.DUP),
          code.number(useOf(declaring).id),
          hook("using", "(Ljava/lang/Object;I)V"));
    }
  }

  /** An enclosing class is loaded before the code that uses its instances. */
  private static boolean mayHaveUserField(FieldInsnNode field) {
    return SharedTypes.mayHoldConcurrent(field.desc) || useOf(field.owner).hasUserField;
  }

  private static ClassUse useOf(String internalName) {
    return ClassUse.of(internalName.replace('/', '.'));
  }

  private static AbstractInsnNode hook(String name, String descriptor) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, "java/redflag/Hook", name, descriptor, false);
  }
}
