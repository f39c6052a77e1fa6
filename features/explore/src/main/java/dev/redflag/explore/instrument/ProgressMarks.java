package dev.redflag.explore.instrument;

import static dev.redflag.explore.instrument.ExploreHooks.OBJECT;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.thread.Prefixes;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Reports what may bring a loop closer to its end: its computations, the values that it stores, and
 * its calls on JDK objects. Calls that are scheduling points report themselves.
 */
final class ProgressMarks {
  /** The methods whose last argument is a value that they store. */
  private static final Prefixes STORING =
      Prefixes.of("set", "lazySet", "getAndSet", "compareAnd", "weakCompareAnd");

  /**
   * The calls that add text. A loop that only logs makes no progress, but one may fill a buffer.
   */
  private static final Prefixes APPENDING =
      Prefixes.of("java/lang/StringBuilder.append", "java/io/Print");

  private static final Prefixes QUERIES =
      Prefixes.of("get", "is", "has", "exists", "length", "toString", "equals");

  private final MethodCode code;
  private final Sites sites;

  ProgressMarks(MethodCode code, Sites sites) {
    this.code = code;
    this.sites = sites;
  }

  /** Returns true if an instruction stores a computed value. */
  boolean counts(int index) {
    return isReportedStore(index) && Sites.isArithmetic(producerOf(index));
  }

  /** Reports the value of a store, unless it is constant or {@linkplain #counts counts} anyway. */
  void weaveStore(int index) {
    AbstractInsnNode insn = code.original[index];
    if (isReportedStore(index) && !counts(index) && !code.method.name.equals("<init>")) {
      reportValue(
          index,
          insn instanceof FieldInsnNode field
              ? Type.getType(field.desc)
              : Elements.storedType(insn.getOpcode()));
    }
  }

  /** Reports the integer that a {@linkplain LoopStates watched loop} stores in a field. */
  void weaveLoopStore(int index, int loop) {
    FieldInsnNode store = (FieldInsnNode) code.original[index];

    boolean isLong = store.desc.equals("J");
    code.before(
        store,
        new InsnNode(isLong ? Opcodes.DUP2 : Opcodes.DUP),
        new InsnNode(isLong ? Opcodes.NOP : Opcodes.I2L),
        new InsnNode(Sites.isArithmetic(producerOf(index)) ? Opcodes.ICONST_1 : Opcodes.ICONST_0),
        new LdcInsnNode(loop),
        ExploreHooks.call("loopStore", "(JZI)V"));
  }

  /** Reports the value that a call stores, or whether it has moved an element of a queue. */
  void weaveSharedCall(int index, MethodInsnNode call) {
    Type[] arguments = Type.getArgumentTypes(call.desc);
    int result = Type.getReturnType(call.desc).getSort();
    if (call.name.startsWith("poll") || call.name.startsWith("offer")) {
      if (result == Type.BOOLEAN || result >= Type.ARRAY) {
        String descriptor = result == Type.BOOLEAN ? "(Z)V" : "(" + OBJECT + ")V";
        code.after(call, new InsnNode(Opcodes.DUP), ExploreHooks.call("tried", descriptor));
      } else {
        code.after(call, ExploreHooks.call("counting", "()V"));
      }
    } else if (arguments.length > 0
        && (STORING.match(call.name) || call.owner.endsWith("/Unsafe"))) {
      reportValue(index, arguments[arguments.length - 1]);
    }
  }

  /** Returns true if a call that is no scheduling point may consume a part of a JDK object. */
  static boolean consumes(String owner, MethodInsnNode call) {
    return call.getOpcode() != Opcodes.INVOKESTATIC
        && (owner.startsWith("java/") || owner.startsWith("javax/"))
        && !JdkFact.INEXHAUSTIBLE.holdsFor(owner + '.' + call.name)
        && !appends(owner, call)
        && !call.name.equals("<init>")
        && (!QUERIES.match(call.name) || owner.endsWith("Buffer"));
  }

  /** Returns true if a call adds text to a builder or a printed stream. */
  static boolean appends(String owner, MethodInsnNode call) {
    return APPENDING.match(owner + '.' + call.name);
  }

  private boolean isReportedStore(int index) {
    int opcode = code.original[index].getOpcode();
    return (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC || Elements.isStore(opcode))
        && !sites.increments(index)
        && !ExploreHooks.isComparison(code.method)
        && !code.method.name.equals("<clinit>");
  }

  private AbstractInsnNode producerOf(int store) {
    AbstractInsnNode before = code.original[store - 1];
    boolean duplicates = before.getOpcode() >= Opcodes.DUP && before.getOpcode() <= Opcodes.DUP2_X2;
    return duplicates ? code.original[store - 2] : before;
  }

  private void reportValue(int index, Type type) {
    if (!Increments.isConstant(code.original[index - 1])) {
      String parameter = type.getSort() < Type.INT ? "I" : type.getDescriptor();
      code.before(
          code.original[index],
          new InsnNode(type.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP),
          ExploreHooks.call(
              "storing", "(" + (type.getSort() >= Type.ARRAY ? OBJECT : parameter) + ")V"));
    }
  }
}
