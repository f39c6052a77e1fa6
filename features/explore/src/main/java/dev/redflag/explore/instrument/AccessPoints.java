package dev.redflag.explore.instrument;

import static dev.redflag.explore.instrument.ExploreHooks.OBJECT;
import static dev.redflag.explore.instrument.ExploreHooks.STRING;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.thread.Prefixes;
import java.util.BitSet;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Inserts the points before the accesses, calls and backward jumps of an application method. */
final class AccessPoints {

  /**
   * Mockito runs these inside Object.equals, and so inside any JDK code, whatever locks it holds.
   */
  private static final Prefixes MOCK_LOOKUPS =
      Prefixes.of("org/mockito/internal/util/concurrent/", "org/mockito/internal/creation/");

  private final MethodCode code;
  private final Sites sites;
  private final Declarations declarations;
  private final ProgressMarks progress;

  AccessPoints(MethodCode code, Sites sites, Declarations declarations) {
    this.code = code;
    this.sites = sites;
    this.declarations = declarations;
    this.progress = new ProgressMarks(code, sites);
  }

  void weave() {
    BitSet watched = LoopStates.weave(code, sites, progress);
    for (int i = 0; i < code.original.length; i++) {
      AbstractInsnNode insn = code.original[i];
      int opcode = insn.getOpcode();
      if (!watched.get(i)) {
        if (sites.counts(i) || progress.counts(i)) {
          count(i);
        }
        progress.weaveStore(i);
      }
      if (sites.isBackwardJump(i)) {
        insert(i, "loop", Operation.LOOP, "");
      } else if (insn instanceof FieldInsnNode field) {
        weaveField(i, field);
      } else if (insn instanceof MethodInsnNode call) {
        weaveCall(i, call);
      } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
        weaveElement(i, Operation.READ, Elements.ARRAYS.get(opcode - Opcodes.IALOAD));
      } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
        weaveElement(i, Operation.WRITE, Elements.ARRAYS.get(opcode - Opcodes.IASTORE));
      }
    }
  }

  /** Inserts the points of a framework, which are its calls on concurrent objects. */
  static void weaveFramework(MethodCode code, Sites sites) {
    if (MOCK_LOOKUPS.match(code.owner.name)) {
      return;
    }
    for (int i = 0; i < code.original.length; i++) {
      if (code.original[i] instanceof MethodInsnNode call
          && call.getOpcode() != Opcodes.INVOKESTATIC
          && (call.owner.startsWith("java/util/concurrent/") || call.owner.equals("java/util/Map"))
          && !JdkFact.UNSHARED.holdsFor(call.owner)
          && !JdkFact.THREAD_LOCAL_EFFECT.holdsFor(call.name)) {
        code.below(
            call,
            Type.getArgumentTypes(call.desc),
            new InsnNode(Opcodes.DUP),
            sites.newPoint(i, Operation.CALL, ExploreHooks.subjectOf(call.owner, call.name)),
            ExploreHooks.call("frameworkCall", "(" + OBJECT + STRING + ")V"));
      }
    }
  }

  private boolean isInitializer() {
    return code.method.name.equals("<clinit>");
  }

  private void weaveElement(int index, Operation operation, String type) {
    if (!isInitializer() && !ExploreHooks.isComparison(code.method)) {
      insert(index, "access", operation, type);
      if (operation == Operation.READ && sites.isProject()) {
        ValueReports.afterElement(code, code.original[index], sites.point(index, operation, type));
      }
    }
  }

  private void weaveField(int index, FieldInsnNode insn) {
    if (isInitializer() || insn.owner.startsWith("java/")) {
      return;
    }
    Declarations.Field field = declarations.field(insn.owner, insn.name, insn.desc);
    int access = field == null ? 0 : field.access();
    boolean isVolatile = (access & Opcodes.ACC_VOLATILE) != 0;
    if (isVolatile
        || ((access & Opcodes.ACC_FINAL) == 0 && !ExploreHooks.isComparison(code.method))) {
      boolean reads = insn.getOpcode() == Opcodes.GETFIELD || insn.getOpcode() == Opcodes.GETSTATIC;
      String subject =
          (field == null ? insn.owner : field.owner()).replace('/', '.') + '.' + insn.name;
      insert(
          index,
          isVolatile ? "point" : "access",
          reads ? Operation.READ : Operation.WRITE,
          subject);
      if (reads && sites.isProject()) {
        ValueReports.after(
            code, insn, Type.getType(insn.desc), sites.point(index, Operation.READ, subject));
      }
    }
  }

  private void weaveCall(int index, MethodInsnNode call) {
    String qualified = call.owner + '.' + call.name;
    if (JdkFact.RANDOM.holdsFor(qualified)) {
      code.before(call, ExploreHooks.call("drawing", "()V"));
    }
    boolean handle =
        sites.isProject() && qualified.startsWith("java/lang/invoke/MethodHandle.invoke");
    if (handle || JdkFact.USES_FILES.holdsFor(qualified)) {
      code.before(
          call,
          sites.newPoint(index, Operation.CALL, ExploreHooks.subjectOf(call.owner, call.name)),
          ExploreHooks.call("point", "(" + STRING + ")V"));
    } else if (qualified.equals("java/lang/reflect/Method.invoke")) {
      Type[] arguments = {Type.getType(Object[].class)};
      passReceiver(index, arguments, sites.newPoint(index, Operation.CALL, "Method.invoke"));
    } else if (!JdkFact.THREAD_LOCAL_EFFECT.holdsFor(call.name)) {
      weaveJdkCall(index, call);
    }
  }

  private void weaveJdkCall(int index, MethodInsnNode call) {
    boolean unsafe = call.owner.endsWith("/misc/Unsafe");
    String owner = unsafe ? call.owner : declarations.jdkOwner(call.owner, call.name, call.desc);
    boolean unshared = JdkFact.UNSHARED.holdsFor(owner);
    if ((unshared || !JdkFact.SHAREABLE.holdsFor(owner)) && ProgressMarks.consumes(owner, call)) {
      count(index);
    } else if (ProgressMarks.appends(owner, call)) {
      mark(index, "appending");
    }
    if (unshared) {
      return;
    }
    String subject = ExploreHooks.subjectOf(owner, call.name);
    Type[] arguments = Type.getArgumentTypes(call.desc);
    if (call.getOpcode() == Opcodes.INVOKESTATIC) {
      if (owner.startsWith("java/util/concurrent/")
          || JdkFact.GLOBAL_EFFECT.holdsFor(owner + '.' + call.name)) {
        insert(index, "point", Operation.CALL, subject);
      }
    } else if (JdkFact.SHAREABLE.holdsFor(owner)) {
      passReceiver(index, arguments, sites.point(index, Operation.CALL, subject));
      progress.weaveSharedCall(index, call);
    } else if (call.itf && mayBeShared(call.owner)) {
      subject = ExploreHooks.subjectOf(call.owner, call.name);
      passReceiver(index, arguments, sites.newPoint(index, Operation.CALL, subject));
      progress.weaveSharedCall(index, call);
    }
  }

  /**
   * Returns true if an interface extends one whose instances may be shared collections or locks.
   */
  private boolean mayBeShared(String type) {
    for (String supertype : declarations.jdkSupertypes(type)) {
      if (JdkFact.SHAREABLE.holdsFor(supertype) && !JdkFact.UNSHARED.holdsFor(supertype)) {
        return true;
      }
    }
    return false;
  }

  /** Calls the hook with the operand that lies below some arguments. */
  private void passReceiver(int index, Type[] arguments, AbstractInsnNode point) {
    code.below(
        code.original[index],
        arguments,
        new InsnNode(Opcodes.DUP),
        point,
        ExploreHooks.call("call", "(" + OBJECT + STRING + ")V"));
  }

  private void count(int index) {
    mark(index, "counting");
  }

  private void mark(int index, String hook) {
    code.before(code.original[index], ExploreHooks.call(hook, "()V"));
  }

  private void insert(int index, String hook, Operation operation, String subject) {
    code.before(
        code.original[index],
        sites.point(index, operation, subject),
        ExploreHooks.call(hook, "(" + STRING + ")V"));
  }
}
