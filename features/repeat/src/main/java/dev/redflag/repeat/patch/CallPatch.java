package dev.redflag.repeat.patch;

import dev.redflag.instrument.classfile.MethodPatch;
import dev.redflag.repeat.patch.EffectPatches.Place;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Makes methods pass their receiver and arguments to {@code JvmHook} before they do anything. */
final class CallPatch extends MethodPatch {
  private static final Type OBJECT = Type.getObjectType("java/lang/Object");
  private static final List<String> PATHS =
      List.of("Ljava/io/File;", "Ljava/nio/file/Path;", "Ljava/lang/String;");

  private final List<Place> places;

  private CallPatch(List<Place> places) {
    this.places = places;
  }

  /** Returns the patched class, given its places, or null if it has none of their methods. */
  static byte @Nullable [] apply(List<Place> places, byte[] bytes) {
    return new CallPatch(places).applyTo(bytes);
  }

  private @Nullable Place placeOf(String name, String descriptor) {
    for (Place place : places) {
      if (place.methods().match(name + descriptor)) {
        return place;
      }
    }
    return null;
  }

  @Override
  protected boolean selects(String name, String descriptor) {
    return placeOf(name, descriptor) != null;
  }

  @Override
  protected boolean tryPatch(MethodNode method) {
    if (method.instructions.size() == 0 || (method.access & Opcodes.ACC_BRIDGE) != 0) {
      return false;
    }
    Place place = Objects.requireNonNull(placeOf(method.name, method.desc));
    MethodNode code = new MethodNode();
    GeneratorAdapter hook = new GeneratorAdapter(code, method.access, method.name, method.desc);
    method.maxStack += 5;
    if (method.name.equals("createTempFile")) {
      // Only the call that creates a temporary file has its name.
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof MethodInsnNode call && call.name.equals("createFileExclusively")) {
          hook.dup(); // name, name
          hook.push(2);
          hook.newArray(OBJECT);
          hook.dupX1();
          hook.swap(); // name, array, array, name
          hook.push(1);
          hook.swap();
          hook.arrayStore(OBJECT); // name, array
          callHook(hook, place, method);
          method.instructions.insertBefore(call, code.instructions);
          return true;
        }
      }
      return false;
    }
    Type[] parameters = Type.getArgumentTypes(method.desc);
    boolean hasReceiver =
        (method.access & Opcodes.ACC_STATIC) == 0 && !method.name.equals("<init>");
    hook.push(1 + parameters.length);
    hook.newArray(OBJECT);
    for (int i = hasReceiver ? 0 : 1; i <= parameters.length; i++) {
      hook.dup();
      hook.push(i);
      if (i == 0) {
        hook.loadThis();
      } else {
        hook.loadArg(i - 1);
        hook.valueOf(parameters[i - 1]);
      }
      hook.arrayStore(OBJECT);
    }
    hook.dup();
    callHook(hook, place, method); // array
    for (int i = 0; place.event() == Event.FILE && i <= parameters.length; i++) {
      Type type = i == 0 ? Type.getObjectType(place.type()) : parameters[i - 1];
      if (PATHS.contains(type.getDescriptor()) && (i > 0 || hasReceiver)) {
        hook.dup();
        hook.push(i);
        hook.arrayLoad(OBJECT);
        hook.checkCast(type);
        if (i == 0) {
          hook.visitVarInsn(Opcodes.ASTORE, 0);
        } else {
          hook.storeArg(i - 1);
        }
      }
    }
    hook.pop();
    method.instructions.insert(code.instructions);
    return true;
  }

  private static void callHook(GeneratorAdapter hook, Place place, MethodNode method) {
    hook.push(place.event().name());
    hook.push(method.name);
    hook.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        "java/redflag/JvmHook",
        "onEffect",
        "([Ljava/lang/Object;Ljava/lang/String;Ljava/lang/String;)V",
        false);
  }
}
