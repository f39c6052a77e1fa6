package dev.redflag.twins.instrument;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.roles.SharedByDesign;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.runtime.work.ToolPackages;
import java.util.regex.Pattern;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * Reports each object that test code obtains from a constructor, a call or a field, so that it can
 * be replaced.
 */
final class TestCodeHooks extends AnalyzerAdapter {
  /** Bounds the growth of long methods, which the detector's hooks must still fit into. */
  private static final int MAX_SITES = 400;

  private static final Prefixes FACTORIES =
      Prefixes.of("build", "create", "new", "make", "getInstance", "getBean");

  private static final Pattern JDK_OBJECTS =
      Pattern.compile("\\)Ljava/(util|text|security|nio)/\\w+;");

  private final HookCalls hooks;
  private final MethodCode code;
  private final SharedByDesign types;
  private int sites;

  TestCodeHooks(MethodCode code, HookCalls hooks, SharedByDesign types) {
    super(
        Opcodes.ASM9,
        code.owner.name,
        code.method.access,
        code.method.name,
        code.method.desc,
        null);
    this.code = code;
    this.hooks = hooks;
    this.types = types;
  }

  void weave() {
    for (AbstractInsnNode insn : code.original) {
      insn.accept(this);
      code.after(insn, hooks.take());
    }
    code.method.instructions.resetLabels();
  }

  /** A field covers what a framework injects, such as the instance of {@code @InjectMocks}. */
  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    super.visitFieldInsn(opcode, owner, name, descriptor);
    if (opcode == Opcodes.GETFIELD && name.indexOf('$') < 0) {
      obtain(Type.getType(descriptor), false);
    }
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    boolean creates = name.equals("<init>") && leavesNewObject(descriptor);
    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    boolean isFactory = opcode == Opcodes.INVOKESTATIC || FACTORIES.match(name);
    if ((creates && owner.startsWith("java/")) || mayCreateJdkObject(opcode, name, descriptor)) {
      if (tryAddSite()) {
        hooks.fixture(owner);
      }
    } else if (creates) {
      obtain(Type.getObjectType(owner), false);
    } else if ((!ToolPackages.TEST_LIBRARIES.match(owner.replace('/', '.')) || name.equals("spy"))
        && (!owner.startsWith("java/util/") || owner.startsWith("java/util/function/"))) {
      obtain(Type.getReturnType(descriptor), !isFactory);
    }
  }

  private static boolean mayCreateJdkObject(int opcode, String name, String descriptor) {
    return (opcode == Opcodes.INVOKESTATIC && JDK_OBJECTS.matcher(descriptor).find())
        || (name.equals("collect")
            && descriptor.equals("(Ljava/util/stream/Collector;)Ljava/lang/Object;"));
  }

  /** Returns true if the new object is on top of the stack after the call of its constructor. */
  private boolean leavesNewObject(String descriptor) {
    int receiver =
        stack == null ? 0 : stack.size() - (Type.getArgumentsAndReturnSizes(descriptor) >> 2);
    return receiver > 0
        && stack.get(receiver) instanceof Label created
        && created.equals(stack.get(receiver - 1));
  }

  private void obtain(Type type, boolean isQuery) {
    if (type.getSort() != Type.OBJECT || !canCast(code, type.getInternalName(), types)) {
      return;
    }
    if (tryAddSite()) {
      hooks.obtain(type.getInternalName(), isQuery);
    }
  }

  private boolean tryAddSite() {
    return sites++ < MAX_SITES;
  }

  /** Code may receive a value whose class it cannot access, and a cast to that class would fail. */
  private static boolean canCast(MethodCode code, String type, SharedByDesign types) {
    return type.equals("java/lang/Object")
        || type.startsWith("java/util/function/")
        || packageOf(type).equals(packageOf(code.owner.name))
        || types.isPublic(type);
  }

  private static String packageOf(String type) {
    return type.substring(0, type.lastIndexOf('/') + 1);
  }
}
