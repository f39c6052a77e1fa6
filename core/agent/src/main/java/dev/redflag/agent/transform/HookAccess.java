package dev.redflag.agent.transform;

import dev.redflag.runtime.hook.HiddenClasses;
import jdk.internal.access.SharedSecrets;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/**
 * Lets a module call the hooks. The JVM does this itself for a module in which an agent has
 * transformed a class, but it never learns that a hidden class was instrumented.
 */
@NullMarked
public final class HookAccess {
  private static final Module HOOKS = HiddenClasses.class.getModule();

  /** The flag by which the JDK asks the JVM for a hidden class. */
  private static final int HIDDEN = 2;

  private HookAccess() {}

  /**
   * Makes the module of a hidden class that is about to be defined read the module of the hooks.
   *
   * @param host the class on whose behalf it is defined
   */
  public static void grant(Class<?> host, byte[] classFile) {
    Module module = moduleOf(host, new ClassReader(classFile).getClassName());
    if (!module.canRead(HOOKS)) {
      SharedSecrets.getJavaLangAccess().addReads(module, HOOKS);
    }
  }

  /**
   * The JDK may define a hidden class outside its host's package: {@code MethodHandleProxies} gives
   * each a module of its own. Only the JVM knows that module, and shows it for an empty class that
   * is defined in the same package.
   */
  private static Module moduleOf(Class<?> host, String internalName) {
    String inPackage = internalName.substring(0, Math.max(0, internalName.lastIndexOf('/')));
    if (inPackage.replace('/', '.').equals(host.getPackageName())) {
      return host.getModule();
    }
    ClassWriter empty = new ClassWriter(0);
    empty.visit(Opcodes.V17, Opcodes.ACC_SYNTHETIC, internalName, null, "java/lang/Object", null);
    return SharedSecrets.getJavaLangAccess()
        .defineClass(
            host.getClassLoader(),
            host,
            internalName,
            empty.toByteArray(),
            null,
            false,
            HIDDEN,
            null)
        .getModule();
  }
}
