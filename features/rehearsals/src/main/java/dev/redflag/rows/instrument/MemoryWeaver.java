package dev.redflag.rows.instrument;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.rows.memory.RehearsedMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Reports how code uses the memory in which a rehearsed value could stay: collections, fields and
 * the caches of libraries. Its hooks add no branch.
 */
public final class MemoryWeaver {
  private static final Type OBJECT = Type.getType(Object.class);

  private static final Pattern CONTAINER =
      Pattern.compile(
          "java/util/(concurrent/)?[\\w$]*(Collection|List|Set|Map|Vector|Stack|Hashtable|KeySetView)"
              + "|java/util/concurrent/atomic/Atomic(Boolean|Integer|Long|Reference)"
              + "|java/util/concurrent/atomic/((Long|Double)(Adder|Accumulator)|Atomic(Integer|Long|Reference)Array)"
              + "|java/lang/Iterable|.*(Queue|Deque)");

  /** The types of libraries that keep data in memory, as far as their names show it. */
  private static final Pattern LIBRARY_CONTAINER =
      Pattern.compile(
          "(?!java/).*(Collection|List|Set|Map|Multiset|Multimap|Table|Bag|Cache|Counter|/(Atomic|Mutable)\\w+)");

  /** The methods of the JDK and of Kotlin that change a collection among their arguments. */
  private static final Pattern CHANGES_ARGUMENT =
      Pattern.compile("(add|put|remove)All|drainTo|sort.*|shuffle|reverse|fill|(plus|minus)Assign");

  private static final Pattern CACHE =
      Pattern.compile(
          "(org/springframework/cache|javax/cache|com/google/common/cache|com/github/benmanes/caffeine/cache)"
              + "/(Loading)?Cache");

  private static final Pattern CACHE_STORE =
      Pattern.compile("put|putIfAbsent|getAndPut|replace|getUnchecked");

  private static final String SPRING_CACHING = "org.springframework.cache.interceptor.Cache";
  private static final String SPRING_INVOKER =
      "org.springframework.cache.interceptor.AbstractCacheInvoker";

  /** By factory of JPA sessions, a method that each new session calls. */
  private static final Map<String, String> FACTORIES =
      Map.of(
          "org.hibernate.internal.SessionFactoryImpl", "getCache",
          "org.eclipse.persistence.internal.jpa.EntityManagerFactoryDelegate",
              "createEntityManagerImpl");

  private final MethodCode code;
  private final boolean hasThis;

  private MemoryWeaver(MethodCode code) {
    this.code = code;
    boolean keepsThis =
        (code.method.access & Opcodes.ACC_STATIC) == 0 && !code.method.name.equals("<init>");
    for (AbstractInsnNode insn : code.original) {
      keepsThis &=
          !(insn instanceof VarInsnNode local
              && local.var == 0
              && local.getOpcode() >= Opcodes.ISTORE);
    }
    this.hasThis = keepsThis;
  }

  /** Returns true for a class of a library through which a call fills a cache. */
  public static boolean fillsCaches(String className) {
    return FACTORIES.containsKey(className)
        || className.startsWith(SPRING_CACHING)
        || className.equals(SPRING_INVOKER);
  }

  /** Requests the hooks of a class that {@linkplain #fillsCaches fills caches}. */
  public static void weaveLibrary(String className, ReceivedClass received) {
    for (MethodCode code : received.methods(MethodHooks.Layer.OUTER)) {
      if (code.method.name.equals(FACTORIES.get(className))) {
        code.atEntry(new VarInsnNode(Opcodes.ALOAD, 0), new InsnNode(Opcodes.DUP), cacheHook());
      }
      for (AbstractInsnNode insn : code.original) {
        // The caller may change a cached object, so its reads count too.
        if (insn instanceof MethodInsnNode call
            && isCallWithKey(call)
            && !call.name.startsWith("evict")) {
          weaveCacheCall(code, call);
        }
      }
    }
  }

  /** Requests the hooks of main code, and returns the methods that are too large for them. */
  public static List<String> weaveMain(ReceivedClass received) {
    List<String> tooLarge = new ArrayList<>();
    if (received.reader.readUnsignedShort(6) < Opcodes.V1_5) {
      return tooLarge; // Such a class has no class constants.
    }
    for (MethodCode code : received.methods(MethodHooks.Layer.OUTER)) {
      if (!code.method.name.equals("<clinit>")) {
        new MemoryWeaver(code).weave();
        if (!code.tryCommit()) {
          tooLarge.add(code.method.name);
        }
      }
    }
    return tooLarge;
  }

  private void weave() {
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof FieldInsnNode field) {
        weaveField(field);
      } else if (insn instanceof MethodInsnNode call && isCallWithKey(call)) {
        boolean loads =
            call.name.equals("get")
                && (call.owner.endsWith("LoadingCache")
                    || (Type.getArgumentCount(call.desc) > 1 && !call.desc.contains("/Class;")));
        if (loads || CACHE_STORE.matcher(call.name).matches()) {
          weaveCacheCall(code, call);
        } else {
          weaveLibraryCall(call);
        }
      } else if (insn instanceof MethodInsnNode call) {
        weaveCall(call);
      } else if (insn instanceof InvokeDynamicInsnNode reference
          && reference.bsmArgs.length > 1
          && reference.bsmArgs[1] instanceof Handle target
          && CONTAINER.matcher(target.getOwner()).matches()) {
        weaveOperands(reference, Type.getArgumentTypes(reference.desc), target.getName(), "get");
      }
    }
  }

  private void weaveField(FieldInsnNode field) {
    int opcode = field.getOpcode();
    if (opcode == Opcodes.PUTSTATIC) {
      code.before(field, ownerOf(field), new LdcInsnNode(field.name), storeHook());
    } else if (opcode == Opcodes.PUTFIELD && !code.method.name.equals("<init>")) {
      code.below(
          field,
          new Type[] {Type.getType(field.desc)},
          new InsnNode(Opcodes.DUP), // holder, holder
          new LdcInsnNode(field.name),
          storeHook());
    } else if (opcode == Opcodes.GETSTATIC
        && field.desc.startsWith("L")
        && !field.owner.startsWith("java/")) {
      // The class is initialized now, so its static fields have their objects.
      code.after(
          field,
          new InsnNode(Opcodes.ACONST_NULL),
          new LdcInsnNode(""),
          ownerOf(field),
          useHook(),
          new InsnNode(Opcodes.POP));
    }
  }

  private static AbstractInsnNode ownerOf(FieldInsnNode field) {
    return new LdcInsnNode(Type.getObjectType(field.owner));
  }

  private void weaveCall(MethodInsnNode call) {
    boolean isJdk = call.owner.startsWith("java/") || call.owner.startsWith("kotlin/");
    String ofArguments =
        (isJdk && CHANGES_ARGUMENT.matcher(call.name).matches()) ? call.name : "get";
    List<Type> operands = new ArrayList<>(List.of(Type.getArgumentTypes(call.desc)));
    boolean isOnContainer =
        (call.getOpcode() == Opcodes.INVOKEVIRTUAL || call.getOpcode() == Opcodes.INVOKEINTERFACE)
            && CONTAINER.matcher(call.owner).matches()
            && !call.name.matches("wait|notify(All)?|getClass");
    if (isOnContainer) {
      operands.add(0, Type.getObjectType(call.owner));
    } else if ((call.getOpcode() == Opcodes.INVOKEVIRTUAL
            || call.getOpcode() == Opcodes.INVOKEINTERFACE)
        && LIBRARY_CONTAINER.matcher(call.owner).matches()) {
      weaveLibraryCall(call);
      return;
    }
    weaveOperands(
        call, operands.toArray(new Type[0]), isOnContainer ? call.name : ofArguments, ofArguments);
  }

  private void weaveLibraryCall(MethodInsnNode call) {
    List<Type> operands = new ArrayList<>(List.of(Type.getArgumentTypes(call.desc)));
    operands.add(0, Type.getObjectType(call.owner));
    weaveOperands(
        call, operands.toArray(new Type[0]), RehearsedMemory.OF_LIBRARY + call.name, "get");
  }

  /** Lets the agent replace each container among the operands, given how each one is used. */
  private void weaveOperands(
      AbstractInsnNode insn, Type[] operands, String ofFirst, String ofOthers) {
    List<AbstractInsnNode> hooks = new ArrayList<>();
    int local = code.firstOperand();
    for (int i = 0; i < operands.length; i++) {
      Type type = operands[i];
      if ((i == 0 && ofFirst.startsWith(RehearsedMemory.OF_LIBRARY))
          || (type.getSort() == Type.OBJECT
              && CONTAINER.matcher(type.getInternalName()).matches())) {
        hooks.add(new VarInsnNode(Opcodes.ALOAD, local));
        hooks.add(new LdcInsnNode(i == 0 ? ofFirst : ofOthers));
        hooks.add(hasThis ? new VarInsnNode(Opcodes.ALOAD, 0) : new InsnNode(Opcodes.ACONST_NULL));
        hooks.add(useHook());
        if (type.getInternalName().startsWith("java/")) {
          hooks.add(new TypeInsnNode(Opcodes.CHECKCAST, type.getInternalName()));
          hooks.add(new VarInsnNode(Opcodes.ASTORE, local));
        } else {
          hooks.add(new InsnNode(Opcodes.POP)); // A library's container has no copy.
        }
      }
      local += type.getSize();
    }
    if (!hooks.isEmpty()) {
      code.below(insn, operands, hooks.toArray(new AbstractInsnNode[0]));
    }
  }

  private static boolean isCallWithKey(MethodInsnNode call) {
    return call.getOpcode() == Opcodes.INVOKEINTERFACE
        && call.desc.startsWith("(Ljava/lang/Object;")
        && CACHE.matcher(call.owner).matches();
  }

  private static void weaveCacheCall(MethodCode code, MethodInsnNode call) {
    List<Type> operands = new ArrayList<>(List.of(Type.getArgumentTypes(call.desc)));
    operands.add(0, OBJECT);
    code.below(
        call,
        operands.toArray(new Type[0]),
        new VarInsnNode(Opcodes.ALOAD, code.firstOperand()),
        new VarInsnNode(Opcodes.ALOAD, code.firstOperand() + 1),
        cacheHook());
  }

  private static AbstractInsnNode useHook() {
    return hook(
        "beforeUse", "(Ljava/lang/Object;Ljava/lang/String;Ljava/lang/Object;)Ljava/lang/Object;");
  }

  private static AbstractInsnNode storeHook() {
    return hook("beforeStore", "(Ljava/lang/Object;Ljava/lang/String;)V");
  }

  private static AbstractInsnNode cacheHook() {
    return hook("beforeCaching", "(Ljava/lang/Object;Ljava/lang/Object;)V");
  }

  private static AbstractInsnNode hook(String name, String descriptor) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, ServiceCallWeaver.HOOK, name, descriptor);
  }
}
