package dev.redflag.instrument.weave.calls;

import static dev.redflag.runtime.hook.AtomicValueHooks.PLAIN_READ;
import static dev.redflag.runtime.hook.AtomicValueHooks.PLAIN_WRITE;
import static dev.redflag.runtime.hook.AtomicValueHooks.READ_OR_UPDATE;
import static dev.redflag.runtime.hook.AtomicValueHooks.WRITE;

import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Weaves checks of the values of {@code AtomicInteger} and its kin.
 *
 * <p>Calls of {@code getPlain} and {@code setPlain} are always checked. The far more frequent
 * atomic calls can race only with those, so they are checked only in a class that has a plain call,
 * and in the classes of its package that are woven after it.
 */
@NullMarked
final class AtomicValueWeaver {
  private static final String PREFIX = "java/util/concurrent/atomic/Atomic";

  private static final Set<String> SCALARS = Set.of("Boolean", "Integer", "Long", "Reference");
  private static final Set<String> ARRAYS = Set.of("IntegerArray", "LongArray", "ReferenceArray");
  private static final Set<String> WRITES = Set.of("set", "lazySet", "setRelease", "setOpaque");

  private AtomicValueWeaver() {}

  static void weave(Body body, MethodInsnNode call) {
    if (call.getOpcode() != Opcodes.INVOKEVIRTUAL && call.getOpcode() != Opcodes.INVOKESPECIAL) {
      return;
    }
    if (call.name.equals("getPlain") || call.name.equals("setPlain")) {
      weavePlain(body, call);
    } else if (call.owner.startsWith(PREFIX)) {
      weaveAtomic(body, call);
    }
  }

  /** The owner may be any subclass; the hook tests the receiver. */
  private static void weavePlain(Body body, MethodInsnNode call) {
    boolean write = call.name.equals("setPlain");
    Type[] arguments = Type.getArgumentTypes(call.desc);
    int coordinates = arguments.length - (write ? 1 : 0);
    if (coordinates == 0 || (coordinates == 1 && arguments[0].getSort() == Type.INT)) {
      emit(body, call, coordinates == 1, write ? PLAIN_WRITE : PLAIN_READ);
    }
  }

  private static void weaveAtomic(Body body, MethodInsnNode call) {
    String type = call.owner.substring(PREFIX.length());
    boolean indexed = ARRAYS.contains(type);
    boolean known = indexed ? call.desc.startsWith("(I") : SCALARS.contains(type);
    boolean write = WRITES.contains(call.name);
    if (known && (write || readsOrUpdates(call.name)) && body.classPlan.checksAtomicCalls()) {
      emit(body, call, indexed, write ? WRITE : READ_OR_UPDATE);
    }
  }

  private static boolean readsOrUpdates(String name) {
    return (name.startsWith("get") && !name.equals("getClass"))
        || name.endsWith("AndGet")
        || name.endsWith("Value")
        || name.startsWith("compareAnd")
        || name.startsWith("weakCompareAnd");
  }

  private static void emit(Body body, MethodInsnNode call, boolean indexed, int kind) {
    int site = body.site(call.owner, call.name, call.desc);
    if (site == 0) {
      return;
    }
    Type[] arguments = Type.getArgumentTypes(call.desc);
    Emitter before = Emitter.before(body.code, call); //                    receiver arguments
    int end = Arguments.store(before, arguments, body.locals.firstFree()); // receiver
    before.op(Opcodes.DUP);
    if (indexed) {
      before.local(Opcodes.ILOAD, end - 1);
    } else {
      before.push(-1);
    } //                                                                    receiver receiver index
    before.push(kind).push(site).call(Hooks.ATOMIC_CALLING); //             receiver
    Arguments.load(before, arguments, end); //                        receiver arguments
    if (kind == READ_OR_UPDATE) {
      Emitter.after(body.code, call).call(Hooks.ATOMIC_CALLED);
    }
  }
}
