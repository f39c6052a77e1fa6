package dev.redflag.instrument.mode.fast;

import dev.redflag.instrument.flow.Instructions;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.redflag.FastHook;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Redirects each call of a hook to its twin in {@link FastHook}, if it has one. */
@NullMarked
public final class FastHookCalls extends MethodVisitor {
  private static final String OWNER = Type.getInternalName(FastHook.class);

  /** The name and descriptor of each twin. */
  private static final Set<String> TWINS = findTwins();

  /** Creates a visitor that passes the redirected code on. */
  public FastHookCalls(MethodVisitor next) {
    super(Opcodes.ASM9, next);
  }

  private static Set<String> findTwins() {
    Set<String> twins = new HashSet<>();
    for (Method method : FastHook.class.getDeclaredMethods()) {
      if (Modifier.isPublic(method.getModifiers())) {
        twins.add(method.getName().concat(Type.getMethodDescriptor(method)));
      }
    }
    return twins;
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    boolean hasTwin =
        owner.equals(Instructions.HOOK_CLASS) && TWINS.contains(name.concat(descriptor));
    super.visitMethodInsn(opcode, hasTwin ? OWNER : owner, name, descriptor, isInterface);
  }
}
