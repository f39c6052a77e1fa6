package dev.redflag.instrument.classfile;

import dev.redflag.runtime.thread.OwnPackages;
import java.lang.instrument.Instrumentation;
import org.objectweb.asm.ClassReader;

/**
 * Whether code is the JDK's. Decided by module: javac's classes come from the application's loader.
 */
public final class CodeOrigin {
  /** Where the JDK's reflection generates classes, in loaders and modules that are nobody's. */
  private static final String REFLECTION = "jdk/internal/reflect/";

  private CodeOrigin() {}

  /**
   * Returns the internal name of a class that is being defined, or null if it is not known.
   *
   * @param given what the JVM passes to a transformer, which is null after {@code defineClass(null,
   *     ...)}
   */
  public static String nameOf(String given, ClassLoader loader, byte[] bytes) {
    try {
      return (given != null || loader == null) ? given : new ClassReader(bytes).getClassName();
    } catch (IllegalArgumentException | IndexOutOfBoundsException damaged) {
      return null;
    }
  }

  /**
   * Whether a class is the JDK's.
   *
   * @param name its internal name
   * @param module its module
   * @param loader its defining loader; null for the boot loader
   */
  public static boolean isJdk(String name, Module module, ClassLoader loader) {
    if (loader == null || name.startsWith(REFLECTION)) {
      return true;
    }
    if (!module.isNamed()) {
      return false;
    }
    String moduleName = module.getName();
    return moduleName.startsWith("java.")
        || moduleName.startsWith("jdk.")
        || loader == ClassLoader.getPlatformClassLoader();
  }

  /** Returns the loaded classes, or an empty array if the JVM is in the last phase of its exit. */
  public static Class<?>[] loadedClasses(Instrumentation instrumentation) {
    Class<?>[] classes = instrumentation.getAllLoadedClasses();
    return classes == null ? new Class<?>[0] : classes;
  }

  /** Returns true if a loaded class belongs neither to the JDK nor to Redflag. */
  public static boolean isProgram(Class<?> c) {
    ClassLoader loader = c.getClassLoader();
    return loader != null
        && !OwnPackages.isAgent(loader.getClass().getName())
        && !isJdk(c.getName().replace('.', '/'), c.getModule(), loader);
  }
}
