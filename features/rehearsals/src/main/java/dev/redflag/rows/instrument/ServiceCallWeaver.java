package dev.redflag.rows.instrument;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.runtime.work.ToolPackages;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Reports the calls that may be rehearsed, before they are made. Its hooks add no branch. */
public final class ServiceCallWeaver {
  /** The class through which Spring MVC calls each handler, with or without a server. */
  private static final String HANDLER_METHOD =
      "org.springframework.web.method.support.InvocableHandlerMethod";

  /** The class through which Quarkus REST calls each resource method. */
  private static final String QUARKUS_HANDLER =
      "org.jboss.resteasy.reactive.server.handlers.InvocationHandler";

  /** The classes in which Jersey and RESTEasy call each resource method by reflection. */
  private static final Prefixes RESOURCE_INVOKERS =
      Prefixes.of(
          "org.glassfish.jersey.server.model.internal.ResourceMethodInvocationHandlerFactory",
          "org.jboss.resteasy.core.MethodInjectorImpl");

  static final String HOOK = "java/redflag/RowHook";

  private static final Type OBJECT = Type.getType(Object.class);

  /** Main code implements few of their types, and tests call them very often. */
  private static final Prefixes LIBRARIES =
      Prefixes.of("[", "java/", "kotlin/", "org/springframework/test/", "io/restassured/");

  private ServiceCallWeaver() {}

  /** Returns true for a class through which a web framework calls the handlers of requests. */
  public static boolean invokesHandlers(String className) {
    return className.equals(HANDLER_METHOD)
        || className.equals(QUARKUS_HANDLER)
        || RESOURCE_INVOKERS.match(className);
  }

  /** Requests the hooks of a class that {@linkplain #invokesHandlers invokes handlers}. */
  public static void weaveInvoker(String className, ReceivedClass received) {
    for (MethodCode code : received.methods(MethodHooks.Layer.OUTER)) {
      if (className.equals(QUARKUS_HANDLER)) {
        weaveEndpointCalls(code);
      } else if (!className.equals(HANDLER_METHOD)) {
        weaveReflectiveCalls(code);
      } else if (code.method.name.equals("doInvoke")
          && code.method.desc.startsWith("([Ljava/lang/Object;)")) {
        code.atEntry(
            new VarInsnNode(Opcodes.ALOAD, 0), new VarInsnNode(Opcodes.ALOAD, 1), handlerHook());
      }
    }
  }

  private static AbstractInsnNode handlerHook() {
    return new MethodInsnNode(
        Opcodes.INVOKESTATIC, HOOK, "beforeHandler", "(Ljava/lang/Object;[Ljava/lang/Object;)V");
  }

  private static void weaveEndpointCalls(MethodCode code) {
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof MethodInsnNode call
          && call.owner.endsWith("/EndpointInvoker")
          && call.name.equals("invoke")
          && code.method.name.equals("handle")) {
        code.below(
            call,
            new Type[] {OBJECT}, // arguments
            new VarInsnNode(Opcodes.ALOAD, 1), // the context of the request
            new VarInsnNode(Opcodes.ALOAD, code.firstOperand()),
            handlerHook());
      }
    }
  }

  private static void weaveReflectiveCalls(MethodCode code) {
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof MethodInsnNode call
          && call.owner.equals("java/lang/reflect/Method")
          && call.name.equals("invoke")) {
        int local = code.firstOperand();
        code.below(
            call,
            new Type[] {OBJECT, OBJECT, OBJECT}, // method, resource, arguments
            new VarInsnNode(Opcodes.ALOAD, local),
            new VarInsnNode(Opcodes.ALOAD, local + 1),
            new VarInsnNode(Opcodes.ALOAD, local + 2),
            new MethodInsnNode(
                Opcodes.INVOKESTATIC,
                HOOK,
                "beforeResource",
                "(Ljava/lang/reflect/Method;Ljava/lang/Object;[Ljava/lang/Object;)V"));
      }
    }
  }

  /** Requests the hooks of a test class, and returns the methods that are too large for them. */
  public static List<String> weaveTest(ReceivedClass received) {
    List<String> tooLarge = new ArrayList<>();
    if (received.reader.readUnsignedShort(6) < Opcodes.V1_5) {
      return tooLarge; // Such a class has no class constants.
    }
    for (MethodCode code : received.methods(MethodHooks.Layer.OUTER)) {
      int site =
          ((code.owner.name + code.method.name + code.method.desc).hashCode() * 0x85EBCA6B) >>> 12;
      for (AbstractInsnNode insn : code.original) {
        if (insn instanceof MethodInsnNode call && mayEnterMain(code, call)) {
          weaveCall(code, call, site++ & (TwinSites.COUNT - 1));
        }
      }
      if (!code.tryCommit()) {
        tooLarge.add(code.method.name);
      }
    }
    return tooLarge;
  }

  private static boolean mayEnterMain(MethodCode code, MethodInsnNode call) {
    return call.getOpcode() != Opcodes.INVOKESPECIAL
        && !code.method.name.startsWith("<")
        && !call.owner.equals(code.owner.name)
        && (!LIBRARIES.match(call.owner) || call.owner.startsWith("java/util/function/"))
        && !ToolPackages.isUnchecked(call.owner.replace('/', '.'));
  }

  private static void weaveCall(MethodCode code, MethodInsnNode call, int site) {
    Type[] arguments = Type.getArgumentTypes(call.desc);
    List<Type> operands = new ArrayList<>(List.of(arguments));
    MethodNode out = new MethodNode();
    GeneratorAdapter hook = new GeneratorAdapter(out, Opcodes.ACC_STATIC, "hook", "()V");
    int local = code.firstOperand();
    if (call.getOpcode() == Opcodes.INVOKESTATIC) {
      out.visitInsn(Opcodes.ACONST_NULL);
    } else {
      operands.add(0, OBJECT);
      out.visitVarInsn(Opcodes.ALOAD, local++);
    }
    hook.push(Type.getObjectType(call.owner));
    hook.push(call.name.concat(call.desc));
    hook.push(arguments.length);
    hook.newArray(OBJECT);
    for (int i = 0; i < arguments.length; i++) {
      hook.dup(); // array, array
      hook.push(i);
      out.visitVarInsn(arguments[i].getOpcode(Opcodes.ILOAD), local);
      hook.valueOf(arguments[i]);
      hook.arrayStore(OBJECT);
      local += arguments[i].getSize();
    }
    out.visitLdcInsn(site);
    out.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        HOOK,
        "beforeCall",
        "(Ljava/lang/Object;Ljava/lang/Class;Ljava/lang/String;[Ljava/lang/Object;I)V",
        false);
    code.below(call, operands.toArray(new Type[0]), out.instructions.toArray());
  }
}
