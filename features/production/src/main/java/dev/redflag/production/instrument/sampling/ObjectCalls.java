package dev.redflag.production.instrument.sampling;

import dev.redflag.happensbefore.RuleSet;
import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.flow.Operands;
import dev.redflag.instrument.flow.StreamUse;
import dev.redflag.instrument.jdk.JdkStates;
import dev.redflag.instrument.jdk.WatchableCalls;
import dev.redflag.production.runtime.sampling.CallPlaces;
import dev.redflag.runtime.jdk.objects.StateTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The calls at which the sampling detectors watch a non-thread-safe JDK object, and their hooks.
 */
@NullMarked
public final class ObjectCalls {

  private static final String READ = "(Ljava/lang/Object;II)V";
  private static final int TO_STRING = StateTable.number("toString", "");

  private static final class Table {
    static final JdkStates STATES = new JdkStates(RuleSet.ofJdkStates());
  }

  private ObjectCalls() {}

  /** Loads the table of JDK objects, which the hooks need. */
  public static void prepare() {
    Objects.requireNonNull(Table.STATES);
  }

  /** Returns true for a call or a string concatenation that may access such an object. */
  static boolean isSampled(AbstractInsnNode insn) {
    return (insn instanceof MethodInsnNode call && isWatchable(call))
        || argumentsRead(insn) != null;
  }

  /** Returns true for a sampled call, unless it can only use an iterator's own state. */
  static boolean mayAccessCollection(AbstractInsnNode insn) {
    boolean onReceiver =
        insn instanceof MethodInsnNode call
            && isWatchable(call)
            && (call.owner.endsWith("Iterator")
                ? call.name.equals("next")
                : (runsStream(call) || Table.STATES.number(call.owner, call.name, call.desc) != 0));
    return onReceiver || argumentsRead(insn) != null;
  }

  /** A stream binds late, so its terminal operation stands for the call that has made it. */
  private static boolean isWatchable(MethodInsnNode call) {
    return runsStream(call) || (WatchableCalls.isWatchable(call) && !StreamUse.makes(call));
  }

  private static boolean runsStream(MethodInsnNode call) {
    return call.getOpcode() == Opcodes.INVOKEINTERFACE && StreamUse.runs(call.owner, call.name);
  }

  /** Returns the call that names the site of a call or a concatenation. */
  static MethodInsnNode named(AbstractInsnNode insn) {
    return insn instanceof MethodInsnNode call
        ? call
        : new MethodInsnNode(
            Opcodes.INVOKESTATIC,
            "java/lang/String",
            "valueOf",
            "(Ljava/lang/Object;)Ljava/lang/String;");
  }

  /**
   * Returns, for each argument, the index by which {@link CallPlaces} knows how it is read, or 0.
   * Returns null if no argument can be a collection that is read.
   */
  private static int @Nullable [] argumentsRead(AbstractInsnNode insn) {
    int[] methods =
        (insn instanceof MethodInsnNode call && call.owner.startsWith("java/"))
            ? Table.STATES.arguments(call.owner, call.name, call.desc)
            : null;
    if (methods == null
        && !(insn instanceof InvokeDynamicInsnNode dynamic
            && dynamic.bsm.getOwner().equals("java/lang/invoke/StringConcatFactory"))) {
      return null;
    }
    Type[] types = argumentTypes(insn);
    int[] indexes = new int[types.length];
    boolean any = false;
    for (int i = 0; i < types.length; i++) {
      int method = methods == null ? TO_STRING : methods[i];
      boolean reads =
          method == TO_STRING
              || method == StateTable.READ_WHOLE
              || (method & StateMethods.MOVED) != 0;
      if (reads && mayBeCollection(types[i].getInternalName())) {
        indexes[i] = method == TO_STRING ? CallPlaces.TEXT : CallPlaces.ARGUMENT;
        any = true;
      }
    }
    return any ? indexes : null;
  }

  private static boolean mayBeCollection(String type) {
    return type.startsWith("java/util/")
        || type.equals("java/lang/Object")
        || type.equals("java/lang/Iterable");
  }

  private static Type[] argumentTypes(AbstractInsnNode insn) {
    return insn instanceof InvokeDynamicInsnNode dynamic
        ? Type.getArgumentTypes(dynamic.desc)
        : Operands.aboveTarget(insn);
  }

  /**
   * Returns the code that passes the objects to their hooks. The arguments wait in unused locals.
   */
  static InsnList hook(AbstractInsnNode insn, int firstFreeLocal, int number) {
    prepare();
    MethodInsnNode call = named(insn);
    List<AbstractInsnNode> code = new ArrayList<>();
    if (isWatchable(call)) {
      code.add(new InsnNode(Opcodes.DUP)); // receiver receiver
      addCall(code, "read", READ, CallPlaces.INDEX, number);
    }
    boolean hasReceiver = call.getOpcode() != Opcodes.INVOKESTATIC && !call.name.equals("<init>");
    Type[] types = argumentTypes(insn);
    int[] indexes = argumentsRead(insn);
    int local = firstFreeLocal;
    for (int i = 0; indexes != null && i < types.length; i++) {
      if (indexes[i] != 0 && hasReceiver) {
        code.add(new InsnNode(Opcodes.DUP));
        code.add(new VarInsnNode(Opcodes.ALOAD, local)); // receiver receiver argument
        addCall(
            code, "readArgument", "(Ljava/lang/Object;Ljava/lang/Object;II)V", indexes[i], number);
      } else if (indexes[i] != 0) {
        code.add(new VarInsnNode(Opcodes.ALOAD, local)); // argument
        addCall(code, "read", READ, indexes[i], number);
      }
      local += types[i].getSize();
    }
    return Operands.below(types, firstFreeLocal, code.toArray(new AbstractInsnNode[0]));
  }

  private static void addCall(
      List<AbstractInsnNode> code, String hook, String descriptor, int index, int number) {
    code.add(new IntInsnNode(Opcodes.BIPUSH, index));
    code.add(new LdcInsnNode(number));
    code.add(SiteWeaver.call(hook, descriptor));
  }
}
