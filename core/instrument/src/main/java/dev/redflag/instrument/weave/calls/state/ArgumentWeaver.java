package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.ISTORE;

import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import dev.redflag.runtime.jdk.objects.StateTable;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Instruments a call that reads or writes the state of its arguments. */
@NullMarked
final class ArgumentWeaver {
  private final Body body;
  private final MethodInsnNode insn;
  private final Type[] arguments;
  private final int site;
  private final Emitter before;

  /** The first local after the stored arguments. */
  private final int end;

  /** Holds a copy of the elements of an argument that the call rearranges. */
  private final int copyLocal;

  /** The first of one local per argument for its size. They follow the locals for the receiver. */
  private final int sizeLocals;

  /** Holds the site that the receiver's hook returned, if {@link #dependsOnReceiver()}. */
  private final int siteLocal;

  /** Pops the arguments into locals, which leaves the receiver, if any, on top of the stack. */
  private ArgumentWeaver(Body body, MethodInsnNode insn, Type[] arguments, int site) {
    this.body = body;
    this.insn = insn;
    this.arguments = arguments;
    this.site = site;
    this.before = Emitter.before(body.code, insn);
    this.end = Arguments.store(before, arguments, body.locals.firstFree());
    this.copyLocal = end + StateCall.SPARE_LOCALS;
    this.sizeLocals = copyLocal + StateCall.SPARE_LOCALS;
    this.siteLocal = sizeLocals + arguments.length;
  }

  /**
   * Instruments a call.
   *
   * @param entries for each argument, the {@link StateMethods} entry of the method that is in
   *     effect called on it, or 0
   */
  static void weave(Body body, MethodInsnNode insn, int[] entries) {
    Type[] arguments = Type.getArgumentTypes(insn.desc);
    if (arguments.length == 1 && insn.getPrevious() instanceof LdcInsnNode) {
      return; // The only argument is a constant on every path to the call.
    }
    int site = body.site(insn.owner, insn.name, insn.desc);
    if (site != 0) {
      new ArgumentWeaver(body, insn, arguments, site).weaveArguments(entries);
    }
  }

  private void weaveArguments(int[] entries) {
    if (dependsOnReceiver()) {
      int exact = insn.getOpcode() == INVOKESPECIAL ? StateMethods.EXACT : 0;
      int method = StateTable.numberOf(insn.name, insn.desc) | exact;
      before.op(DUP).push(body.classPlan.placeholders().ofStateMethod(method)).push(site);
      before.call(Hooks.STATE_ARGUMENTS).local(ISTORE, siteLocal); // receiver
    }
    int withOutcome = -1;
    boolean rearranges = false;
    boolean mayLock = false;
    boolean locksItself = insn.owner.equals("java/lang/StringBuffer");
    for (int i = 0; i < arguments.length; i++) {
      int entry = entries[i];
      if (entry == 0) {
        continue;
      }
      int number = StateCall.numberOf(entry);
      mayLock |= mayBeSynchronizedWrapper(arguments[i]) || locksItself;
      if ((entry & StateMethods.INDEXED) != 0) {
        weaveIndexed(i, entry & ~StateMethods.INDEXED);
      } else if ((entry & StateMethods.MOVED) != 0) {
        weaveRearranged(i, number);
        rearranges = true;
      } else if ((entry & StateMethods.COUNTED) != 0) {
        weaveResized(i, number);
      } else {
        if (withOutcome < 0 && number != entry) {
          withOutcome = i;
        }
        pushSite(before.local(ALOAD, localOf(i)).push(number)).call(body, Hooks.STATE_CALL);
      }
    }
    if (withOutcome >= 0) {
      weaveOutcome(withOutcome, StateCall.numberOf(entries[withOutcome]));
    }
    Arguments.load(before, arguments, end); // receiver a b c
    if (insn.getOpcode() == INVOKESTATIC
        && (rearranges || insn.name.equals("max") || insn.name.equals("min"))
        && ThrowingCallWeaver.isFollowed(body, insn)) {
      // The collection is the first argument.
      int copy = rearranges ? copyLocal : -1;
      ThrowingCallWeaver.weave(
          body, insn, localOf(0), copy, copyLocal + 1, StateCall.numberOf(entries[0]), site);
    }
    if (mayLock) {
      Emitter.after(body.code, insn).push(site).call(Hooks.STATE_GIVEN);
    }
  }

  /** Passes a list to the hook once for each argument that is an index. */
  private void weaveIndexed(int list, int number) {
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i].getSort() == Type.INT) {
        before.local(ALOAD, localOf(list)).local(ILOAD, localOf(i)); // receiver list index
        before.push(number).push(site).call(body, Hooks.STATE_CALL_AT);
      }
    }
  }

  /** Lets the runtime compare an argument's elements before and after the call. */
  private void weaveRearranged(int argument, int number) {
    before.local(ALOAD, localOf(argument)).push(number).push(site);
    before.call(Hooks.STATE_CHANGING).local(ASTORE, copyLocal); // receiver
    Emitter after = Emitter.after(body.code, insn);
    after.local(ALOAD, localOf(argument)).local(ALOAD, copyLocal);
    after.push(number).push(site).call(Hooks.STATE_CHANGED);
  }

  /** Lets the runtime compare an argument's size before and after the call. */
  private void weaveResized(int argument, int number) {
    before.local(ALOAD, localOf(argument)).push(number).push(site);
    before.call(Hooks.STATE_COUNT).local(ISTORE, sizeLocals + argument); // receiver
    Emitter after = Emitter.after(body.code, insn);
    after.local(ALOAD, localOf(argument)).op(ACONST_NULL).local(ILOAD, sizeLocals + argument);
    after.push(number).push(site).call(Hooks.STATE_GROWN);
  }

  /** Reports the call's result, which shows how much of an argument the call has read. */
  private void weaveOutcome(int argument, int number) {
    int resultLocal = siteLocal + 2;
    int readerLocal = localOf(argument);
    if (insn.getOpcode() != INVOKESTATIC) {
      readerLocal = siteLocal + 1;
      before.op(DUP).local(ASTORE, readerLocal); // receiver
    } else if (argument == 0 && arguments.length > 1) {
      readerLocal = localOf(1);
    }
    Emitter after = Emitter.after(body.code, insn); // [result]
    boolean informative = StateCall.isInformative(Type.getReturnType(insn.desc));
    if (informative) {
      after.op(DUP).local(ISTORE, resultLocal);
    }
    after.local(ALOAD, readerLocal).local(ALOAD, localOf(argument));
    if (informative) {
      after.local(ILOAD, resultLocal);
    } else {
      after.push(0);
    }
    pushSite(after.push(number)).call(Hooks.STATE_LOOKED);
  }

  private Emitter pushSite(Emitter emitter) {
    return dependsOnReceiver() ? emitter.local(ILOAD, siteLocal) : emitter.push(site);
  }

  private int localOf(int argument) {
    return Arguments.localOf(argument, arguments, end);
  }

  /** Whether the call's effect on its arguments depends on the class of its receiver. */
  private boolean dependsOnReceiver() {
    return insn.getOpcode() != INVOKESTATIC
        && !insn.name.startsWith("<")
        && !insn.owner.equals("java/lang/StringBuilder")
        && !insn.owner.equals("java/lang/String");
  }

  private static boolean mayBeSynchronizedWrapper(Type type) {
    return switch (type.getInternalName()) {
      case "java/util/Collection",
          "java/util/List",
          "java/util/Set",
          "java/util/SortedSet",
          "java/util/Map",
          "java/util/SortedMap",
          "java/lang/Iterable",
          "java/lang/Object" ->
          true;
      default -> false;
    };
  }
}
