package dev.redflag.instrument.mode.twins;

import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Adds a meeting before each write and each call, unless nothing can have synchronized since the
 * last one.
 */
final class MeetingSites extends MethodVisitor {
  /** Bounds the growth of generated methods, which the detector's hooks must still fit into. */
  private static final int MAX_SITES = 200;

  private final HookCalls hooks;
  private final String className;
  private final boolean isConstructor;
  private final boolean isMain;
  private final Set<String> readStatics = new HashSet<>();
  private boolean hasMet;
  private int sites;

  MeetingSites(
      MethodVisitor next, HookCalls hooks, String className, String method, TwinWeaver.Role role) {
    super(Opcodes.ASM9, next);
    this.hooks = hooks;
    this.className = className;
    this.isConstructor = method.equals("<init>");
    this.isMain = role == TwinWeaver.Role.MAIN;
  }

  @Override
  public void visitLabel(Label label) {
    hasMet = false;
    super.visitLabel(label);
  }

  @Override
  public void visitInsn(int opcode) {
    if (isMain && opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
      meet();
    }
    super.visitInsn(opcode);
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    boolean initializes = opcode == Opcodes.PUTFIELD && isConstructor && owner.equals(className);
    if (opcode == Opcodes.GETSTATIC) {
      readStatics.add(name);
    } else if (isMain && opcode == Opcodes.PUTSTATIC && readStatics.contains(name)) {
      hooks.atSite("update");
    } else if (isMain && opcode != Opcodes.GETFIELD && !initializes) {
      meet();
    }
    super.visitFieldInsn(opcode, owner, name, descriptor);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    if (!isOnValue(owner)) {
      if (!name.equals("<init>") && !owner.equals(className)) {
        meet();
      }
      hasMet = false;
    }
    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
  }

  /** Returns true for a class whose methods only compute or check values. */
  private static boolean isOnValue(String owner) {
    return switch (owner) {
      case "java/lang/Object",
          "java/lang/String",
          "java/lang/Math",
          "java/lang/Boolean",
          "java/lang/Character",
          "java/lang/Integer",
          "java/lang/Long",
          "java/lang/Double",
          "java/util/Objects",
          "kotlin/jvm/internal/Intrinsics" ->
          true;
      default -> owner.startsWith("java/redflag/");
    };
  }

  private void meet() {
    if (!hasMet && sites < MAX_SITES) {
      hooks.atSite("meet");
      sites++;
    }
    hasMet = true;
  }
}
