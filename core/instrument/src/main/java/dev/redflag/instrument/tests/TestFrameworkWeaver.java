package dev.redflag.instrument.tests;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.instrument.tests.InterceptionPoint.Kind;
import dev.redflag.runtime.thread.Prefixes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Requests the hooks of the {@link InterceptionPoint}s. Nothing has to be on the tests' class path.
 */
public final class TestFrameworkWeaver {
  private static final String HOOK = "java/redflag/TestHook";
  private static final String OBJECT = "Ljava/lang/Object;";

  private static final Prefixes PACKAGES =
      Prefixes.of(
          "org.junit.",
          "org.testng.",
          "junit.framework.",
          "junit.extensions.",
          "org.springframework.test.context.");

  private record Place(
      InterceptionPoint point, List<String> classes, Prefixes methods, List<String> calls) {}

  private final List<Place> places = new ArrayList<>();

  /** Creates the weaver, given whether the JVM runs schedules. */
  public TestFrameworkWeaver(boolean scheduled) {
    for (InterceptionPoint point : InterceptionPoint.values()) {
      for (String place :
          (scheduled || !point.needsScheduler()) ? point.places : List.<String>of()) {
        String[] parts = (place.replace("*", "") + " ").split(" ", -1);
        places.add(
            new Place(
                point,
                List.of(parts[0].split("\\|")),
                Prefixes.of(parts[1].split("\\|")),
                List.of(parts[2].split("\\|"))));
      }
    }
  }

  /** Returns true if a class, given by its binary name, lies in a package that has points. */
  public static boolean concerns(String className) {
    return PACKAGES.match(className);
  }

  public void weave(ReceivedClass received) {
    String name = simpleName(received.reader.getClassName());
    for (Place place : places) {
      if (place.classes.contains(name) || place.classes.contains("")) {
        for (MethodCode code : received.methods(MethodHooks.Layer.INNER)) {
          if ((code.method.access & Opcodes.ACC_BRIDGE) == 0
              && place.methods.match(code.method.name.concat(code.method.desc))) {
            weave(code, place);
          }
        }
      }
    }
  }

  private static void weave(MethodCode code, Place place) {
    InterceptionPoint point = place.point;
    if (point.kind == Kind.ENTRY || point.kind == Kind.LAST_ARGUMENT) {
      code.atEntry(new Snippet(code, point).atEntry());
      return;
    }
    for (AbstractInsnNode insn : code.original) {
      if (point.kind == Kind.RESULT
          && insn.getOpcode() >= Opcodes.IRETURN
          && insn.getOpcode() <= Opcodes.ARETURN) {
        code.before(insn, new Snippet(code, point).filter(Type.getReturnType(code.method.desc)));
      } else if (insn instanceof MethodInsnNode call
          && (point.kind == Kind.LISTENER
              ? notifies(call, place)
              : place.calls.contains(call.name))) {
        weaveCall(code, call, point);
      }
    }
  }

  private static boolean notifies(MethodInsnNode call, Place place) {
    return call.getOpcode() == Opcodes.INVOKEINTERFACE
        && call.desc.endsWith(")V")
        && Type.getArgumentCount(call.desc) <= 2
        && place.calls.contains(simpleName(call.owner));
  }

  private static void weaveCall(MethodCode code, MethodInsnNode call, InterceptionPoint point) {
    Type[] arguments = Type.getArgumentTypes(call.desc);
    Snippet snippet = new Snippet(code, point);
    switch (point.kind) {
      case CALL_RESULT -> code.after(call, snippet.filter(Type.getReturnType(call.desc)));
      case CALL_ARGUMENT ->
          code.below(
              call,
              Arrays.copyOfRange(arguments, 1, arguments.length),
              snippet.filter(arguments[0]));
      case INSTEAD_OF_CALL -> code.replace(call, snippet.consume());
      default -> code.below(call, arguments, snippet.filter(Type.getObjectType(call.owner)));
    }
  }

  private static String simpleName(String internalName) {
    return internalName.substring(internalName.lastIndexOf('/') + 1);
  }

  /** The code of one point. */
  private static final class Snippet extends GeneratorAdapter {
    private final InterceptionPoint point;

    Snippet(MethodCode code, InterceptionPoint point) {
      super(Opcodes.ASM9, new MethodNode(), code.method.access, code.method.name, code.method.desc);
      this.point = point;
    }

    AbstractInsnNode[] atEntry() {
      if (point.kind == Kind.LAST_ARGUMENT) {
        int last = getArgumentTypes().length - 1;
        loadArg(last);
        filter(getArgumentTypes()[last]);
        storeArg(last);
        return code();
      }
      Label proceed = new Label();
      mv.visitFieldInsn(Opcodes.GETSTATIC, HOOK, "PROCEED", OBJECT);
      dup();
      filter(Type.getType(OBJECT));
      dupX1(); // result, PROCEED, result
      mv.visitJumpInsn(Opcodes.IF_ACMPEQ, proceed);
      unbox(getReturnType());
      returnValue();
      mark(proceed);
      mv.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {"java/lang/Object"});
      pop();
      return code();
    }

    AbstractInsnNode[] consume() {
      filter(Type.getType(OBJECT));
      pop();
      return code();
    }

    /** Passes the top of the stack through the hook. */
    AbstractInsnNode[] filter(Type type) {
      valueOf(type);
      push(point.name());
      if (point.kind == Kind.LISTENER) {
        push(type);
      } else if ((getAccess() & Opcodes.ACC_STATIC) == 0) {
        loadThis();
      } else {
        push("");
      }
      loadArgArray();
      mv.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          HOOK,
          "intercept",
          "(" + OBJECT + "Ljava/lang/String;" + OBJECT + "[" + OBJECT + ")" + OBJECT,
          false);
      unbox(type);
      return code();
    }

    private AbstractInsnNode[] code() {
      return ((MethodNode) mv).instructions.toArray();
    }
  }
}
