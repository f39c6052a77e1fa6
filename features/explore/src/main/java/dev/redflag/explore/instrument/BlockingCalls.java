package dev.redflag.explore.instrument;

import static dev.redflag.explore.instrument.ExploreHooks.OBJECT;
import static dev.redflag.explore.instrument.ExploreHooks.STRING;

import dev.redflag.explore.instrument.ExploreWeaver.Role;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.mode.replay.Operation;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Replaces the calls that block or wake a thread, read a clock, or draw a random number. */
final class BlockingCalls {
  private static final String THREAD = "java/lang/Thread";
  private static final String TIME_UNIT = "java/util/concurrent/TimeUnit";
  private static final String DURATION = "(Ljava/time/Duration;)";

  private final MethodCode code;
  private final Sites sites;
  private final Role role;
  private final Declarations declarations;

  BlockingCalls(MethodCode code, Sites sites, Role role, Declarations declarations) {
    this.code = code;
    this.sites = sites;
    this.role = role;
    this.declarations = declarations;
  }

  void weave() {
    for (int i = 0; i < code.original.length; i++) {
      if (code.original[i] instanceof MethodInsnNode call) {
        if (call.getOpcode() == Opcodes.INVOKESTATIC) {
          weaveStatic(i, call);
        } else {
          weaveInstance(i, call);
        }
      } else if (code.original[i] instanceof InvokeDynamicInsnNode dynamic) {
        weaveReference(dynamic);
      }
    }
  }

  /** Replaces only the calls that read a clock. */
  void weaveClocks() {
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof MethodInsnNode call && call.owner.equals("java/lang/System")) {
        String hook = replacementOf(call.owner, call.name);
        if (hook != null) {
          redirect(call, hook, call.desc);
        }
      }
    }
  }

  private void weaveInstance(int index, MethodInsnNode call) {
    switch (call.name + call.desc) {
      case "wait()V", "wait(J)V", "wait(JI)V" -> {
        mark(index, Operation.CALL, "Object.wait");
        redirectWait(call, call.desc, role == Role.JDK ? "uncheckedWait" : "checkedWait");
      }
      case "sleep(J)V" -> {
        if (call.owner.equals(TIME_UNIT)) {
          mark(index, Operation.CALL, "TimeUnit.sleep");
        }
      }
      case "gc()V" -> {
        if (call.owner.equals("java/lang/Runtime")) {

          code.after(call, ExploreHooks.call("collected", "()V"));
        }
      }
      case "notify()V" -> redirect(call, "notifyOne", "(" + OBJECT + ")V");
      case "notifyAll()V" -> redirect(call, "notifyEvery", "(" + OBJECT + ")V");
      case "park(ZJ)V", "unpark(" + OBJECT + ")V" -> {
        if (call.owner.equals("jdk/internal/misc/Unsafe")) {
          redirect(call, call.name, "(" + OBJECT + call.desc.substring(1));
        }
      }
      default -> {}
    }
  }

  /** Passes zero for the arguments that an overload of {@code wait} lacks. */
  private void redirectWait(MethodInsnNode call, String descriptor, String hook) {
    InsnList replacement = MethodCode.list(ExploreHooks.call(hook, "(" + OBJECT + "JI)V"));
    if (!descriptor.endsWith("I)V")) {
      replacement.insert(new InsnNode(Opcodes.ICONST_0));
    }
    if (descriptor.endsWith("()V")) {
      replacement.insert(new InsnNode(Opcodes.LCONST_0));
    }
    code.replace(call, replacement.toArray());
  }

  private void weaveStatic(int index, MethodInsnNode call) {
    if (role == Role.JDK && call.name.equals("jdkWait")) {
      redirectWait(call, call.desc, "jdkWait");
      return;
    }
    String owner = call.owner;
    boolean yields =
        call.name.equals("yield") || (call.name.equals("onSpinWait") && role != Role.JDK);
    if ((yields || call.name.equals("sleep")) && role != Role.JDK) {
      owner = declarations.jdkOwner(owner, call.name, call.desc);
    }
    String hook = replacementOf(owner, call.name);
    if (yields && owner.equals(THREAD)) {
      mark(index, Operation.YIELD, "Thread." + call.name);
      code.before(call, ExploreHooks.call("yielding", "()V"));
    } else if (hook != null) {
      if (hook.equals("sleep")) {
        mark(index, Operation.CALL, "Thread.sleep");
      }
      if (call.desc.startsWith(DURATION)) {
        code.replace(
            call,
            new FieldInsnNode(Opcodes.GETSTATIC, TIME_UNIT, "NANOSECONDS", "L" + TIME_UNIT + ";"),
            new InsnNode(Opcodes.SWAP),
            new MethodInsnNode(Opcodes.INVOKEVIRTUAL, TIME_UNIT, "convert", DURATION + "J"),
            ExploreHooks.call("sleepNanos", "(J)V"));
      } else {
        redirect(call, hook, call.desc);
      }
    }
  }

  /** Returns the hook that replaces a static method. It has the same descriptor. */
  private @Nullable String replacementOf(String owner, String name) {
    boolean application = role.hasPoints();
    return switch (owner + '.' + name) {
      case "java/lang/Thread.sleep" -> code.owner.name.equals(THREAD) ? null : "sleep";
      case "java/lang/System.nanoTime" -> application ? "nanoTime" : "jdkNanoTime";
      case "java/lang/System.currentTimeMillis" ->
          application ? "currentTimeMillis" : "jdkCurrentTimeMillis";
      case "java/lang/Math.random" -> "random";
      case "jdk/internal/misc/VM.getNanoTimeAdjustment" -> "nanosSince";
      default -> null;
    };
  }

  /** Redirects a method reference such as {@code System::nanoTime}, unless it is serializable. */
  private void weaveReference(InvokeDynamicInsnNode dynamic) {
    if (dynamic.bsm.getName().equals("metafactory")
        && dynamic.bsmArgs.length > 1
        && dynamic.bsmArgs[1] instanceof Handle target
        && target.getTag() == Opcodes.H_INVOKESTATIC) {
      String hook = replacementOf(target.getOwner(), target.getName());
      if (hook != null && !target.getDesc().startsWith(DURATION)) {
        Object[] arguments = dynamic.bsmArgs.clone();
        arguments[1] =
            new Handle(Opcodes.H_INVOKESTATIC, ExploreHooks.OWNER, hook, target.getDesc(), false);
        code.replace(
            dynamic, new InvokeDynamicInsnNode(dynamic.name, dynamic.desc, dynamic.bsm, arguments));
      }
    }
  }

  /** Records where an application thread is, for the report. */
  private void mark(int index, Operation operation, String subject) {
    if (role.hasPoints()) {
      code.before(
          code.original[index],
          sites.point(index, operation, subject),
          ExploreHooks.call("blockingCall", "(" + STRING + ")V"));
    }
  }

  private void redirect(MethodInsnNode call, String hook, String descriptor) {
    ExploreHooks.redirect(code, call, ExploreHooks.OWNER, hook, descriptor);
  }
}
