package dev.redflag.twins.instrument;

import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.pipeline.MethodCode;
import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Adds a meeting before each write and each call, unless nothing can have synchronized since the
 * last one.
 */
final class MeetingSites {
  /** Bounds the growth of generated methods, which the detector's hooks must still fit into. */
  private static final int MAX_SITES = 200;

  private final HookCalls hooks;
  private final MethodCode code;
  private final boolean isMain;
  private final Set<String> readStatics = new HashSet<>();
  private boolean hasMet;
  private int sites;

  MeetingSites(MethodCode code, HookCalls hooks, TwinWeaver.Role role) {
    this.code = code;
    this.hooks = hooks;
    this.isMain = role == TwinWeaver.Role.MAIN;
  }

  void weave() {
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof LabelNode) {
        hasMet = false;
      } else if (insn instanceof MethodInsnNode call && !isOnValue(call.owner)) {
        if (!call.name.equals("<init>") && !call.owner.equals(code.owner.name)) {
          meet();
        }
        hasMet = false;
      } else if (isMain && insn instanceof FieldInsnNode field) {
        emitField(field);
      } else if (isMain && Elements.isStore(insn.getOpcode()) && !code.isProbe(insn)) {
        meet();
      }
      code.before(insn, hooks.take());
    }
  }

  private void emitField(FieldInsnNode field) {
    int opcode = field.getOpcode();
    boolean isConstructor = code.method.name.equals("<init>");
    boolean initializes =
        opcode == Opcodes.PUTFIELD && isConstructor && field.owner.equals(code.owner.name);
    if (opcode == Opcodes.GETSTATIC) {
      readStatics.add(field.name);
    } else if (opcode == Opcodes.PUTSTATIC && readStatics.contains(field.name)) {
      hooks.atSite("update");
    } else if (opcode != Opcodes.GETFIELD && !initializes) {
      meet();
    }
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
      default -> false;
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
