package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.ISTORE;

import dev.redflag.instrument.config.ObjectsCalls;
import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Instruments code that makes the JDK call {@code equals}, {@code hashCode} or {@code toString} on
 * an object: the helpers in {@code Objects}, string concatenation, formats, and the generated
 * methods of records.
 */
@NullMarked
final class ImplicitCallWeaver {
  private static final String TO_STRING = "()Ljava/lang/String;";

  private static final Set<String> FORMATS =
      Set.of(
          "java/lang/String.format",
          "java/lang/String.formatted",
          "java/io/PrintStream.format",
          "java/io/PrintStream.printf",
          "java/io/PrintWriter.format",
          "java/io/PrintWriter.printf",
          "java/util/Formatter.format");

  private final Body body;
  private final StateMethods methods;

  /** The instructions that pass an object of a collection type to {@code Objects}. */
  private final Map<AbstractInsnNode, ObjectsCalls.Called> objectsCalls;

  ImplicitCallWeaver(Body body, StateMethods methods) {
    this.body = body;
    this.methods = methods;
    this.objectsCalls = body.isChecked() ? ObjectsCalls.in(body.facts.withoutProbes) : Map.of();
  }

  /** Instruments {@code Objects.equals} or {@code Objects.hashCode} on a collection. */
  void weaveObjectsCall(MethodInsnNode insn) {
    ObjectsCalls.Called called = objectsCalls.get(insn);
    if (called == null) {
      return;
    }
    int number = numberOf(called.type(), called.name(), called.descriptor());
    int site = number == 0 ? 0 : body.site(insn.owner, insn.name, insn.desc);
    if (site == 0) {
      return;
    }
    Emitter before = Emitter.before(body.code, insn);
    if (!called.name().equals("equals")) {
      StateCall.emitAccess(body, before.op(DUP), number, site); // a
      return;
    }
    Type[] arguments = Type.getArgumentTypes(insn.desc);
    int end = Arguments.store(before, arguments, body.locals.firstFree());
    Arguments.load(before, arguments, end); // a b
    int resultLocal = end + StateCall.SPARE_LOCALS;
    Emitter.after(body.code, insn) // result
        .op(DUP)
        .local(ISTORE, resultLocal)
        .local(ALOAD, end - 1)
        .local(ALOAD, end - 2)
        .local(ILOAD, resultLocal) // result a b result
        .push(number)
        .push(site)
        .call(Hooks.STATE_COMPARED); // result
  }

  /** Instruments the store of a collection into the argument array of {@code Objects.hash}. */
  void weaveHashArgument(AbstractInsnNode store) {
    ObjectsCalls.Called called = objectsCalls.get(store);
    int number = called == null ? 0 : numberOf(called.type(), called.name(), called.descriptor());
    int site = number == 0 ? 0 : body.site("java/util/Objects", "hash", "([Ljava/lang/Object;)I");
    if (site != 0) {
      Emitter before = Emitter.before(body.code, store).op(DUP); // array i a a
      StateCall.emitAccess(body, before, number, site); // array i a
    }
  }

  /** Instruments a record's generated {@code hashCode} or {@code toString}, per component. */
  void weaveRecordMethod(InvokeDynamicInsnNode insn) {
    boolean hashes = insn.name.equals("hashCode");
    if (!insn.bsm.getOwner().equals("java/lang/runtime/ObjectMethods")
        || !(hashes || insn.name.equals("toString"))) {
      return;
    }
    String descriptor = hashes ? ObjectsCalls.HASH : TO_STRING;
    for (Object argument : insn.bsmArgs) {
      if (argument instanceof Handle getter && getter.getDesc().startsWith("L")) {
        String type = Type.getType(getter.getDesc()).getInternalName();
        int number = numberOf(type, insn.name, descriptor);
        int site = number == 0 ? 0 : body.site(type, insn.name, descriptor);
        if (site != 0) {
          Emitter before = Emitter.before(body.code, insn); // this
          before.op(DUP).field(GETFIELD, getter.getOwner(), getter.getName(), getter.getDesc());
          StateCall.emitAccess(body, before, number, site); // this
        }
      }
    }
  }

  /** Instruments a string concatenation, which calls {@code toString} on each operand. */
  void weaveConcatenation(InvokeDynamicInsnNode insn) {
    if (!insn.bsm.getOwner().equals("java/lang/invoke/StringConcatFactory")) {
      return;
    }
    int number = numberOf("java/util/Collection", "toString", TO_STRING);
    Type[] arguments = Type.getArgumentTypes(insn.desc);
    if (number == 0 || !anyMayHaveState(arguments)) {
      return;
    }
    int site = body.site("java/lang/String", "valueOf", "(Ljava/lang/Object;)Ljava/lang/String;");
    if (site == 0) {
      return;
    }
    Emitter before = Emitter.before(body.code, insn); // a b c
    int end = Arguments.store(before, arguments, body.locals.firstFree());
    for (int i = 0; i < arguments.length; i++) {
      if (mayHaveState(arguments[i])) {
        int local = Arguments.localOf(i, arguments, end);
        StateCall.emitAccess(body, before.local(ALOAD, local), number, site);
      }
    }
    Arguments.load(before, arguments, end); // a b c
  }

  /** Instruments a call whose last two operands are a format and its arguments. */
  void weaveFormat(MethodInsnNode insn) {
    if (!insn.desc.contains("[Ljava/lang/Object;)")
        || !FORMATS.contains(insn.owner + '.' + insn.name)) {
      return;
    }
    int number = numberOf("java/util/Collection", "toString", TO_STRING);
    int site = number == 0 ? 0 : body.site(insn.owner, insn.name, insn.desc);
    if (site != 0) {
      Emitter.before(body.code, insn) // format arguments
          .op(DUP2)
          .push(number)
          .push(site)
          .call(Hooks.STATE_FORMATTING);
    }
  }

  private int numberOf(String owner, String name, String descriptor) {
    return StateCall.numberOf(methods.number(owner, name, descriptor));
  }

  private boolean anyMayHaveState(Type[] types) {
    for (Type type : types) {
      if (mayHaveState(type)) {
        return true;
      }
    }
    return false;
  }

  private boolean mayHaveState(Type type) {
    return type.getSort() == Type.OBJECT
        && (type.getInternalName().equals("java/lang/Object")
            || methods.number(type.getInternalName(), "toString", TO_STRING) != 0);
  }
}
