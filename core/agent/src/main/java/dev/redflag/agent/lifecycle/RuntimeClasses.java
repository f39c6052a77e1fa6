package dev.redflag.agent.lifecycle;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.runtime.thread.Prefixes;
import java.io.IOException;
import java.util.Enumeration;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * Initializes all classes of the runtime before the first hook runs: a hook that came first to a
 * class of ours would load it, and so run the JVM's class loading inside the program's operation.
 */
public final class RuntimeClasses {
  private static final Prefixes PACKAGES = Prefixes.of("java/redflag/", "dev/redflag/runtime/");

  /** Needed only by detectors that sample; it makes the JDK start a thread for virtual threads. */
  public static final String PAUSE = "dev/redflag/runtime/mode/pause/";

  /** Needed only in fast mode. */
  public static final String FAST = "dev/redflag/runtime/mode/fast/";

  /** Needed only for exploration. */
  public static final String REPLAY = "dev/redflag/runtime/mode/replay/";

  /** The prefix of the hook classes that only exploration needs. */
  public static final String EXPLORE_HOOKS = "java/redflag/Explore";

  /** Needed only for twins. */
  public static final String TWINS = "dev/redflag/runtime/mode/twins/";

  private static final Prefixes OPTIONAL = Prefixes.of(TWINS, PAUSE, FAST, REPLAY, EXPLORE_HOOKS);

  private RuntimeClasses() {}

  /** Returns the package of a class in the form that {@link #initialize} takes. */
  public static String packageOf(Class<?> c) {
    return c.getPackageName().replace('.', '/') + "/";
  }

  /**
   * Initializes them.
   *
   * @param more names of packages, with slashes, whose classes are among them
   */
  public static void initialize(String... more) throws IOException {
    Prefixes further = Prefixes.of(more);
    AgentLoader loader = (AgentLoader) RuntimeClasses.class.getClassLoader();
    try (JarFile jar = new JarFile(loader.file(), false)) {
      for (Enumeration<JarEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
        String name = entries.nextElement().getName();
        boolean wanted = isRuntime(name) || further.match(name);
        if (wanted && name.endsWith(".class") && !name.endsWith("/package-info.class")) {
          initializeClass(name.substring(0, name.length() - ".class".length()).replace('/', '.'));
        }
      }
    }
    initializeJdk();
  }

  /**
   * Has the JDK initialize what it needs for a stack trace and for boxing: should the stack
   * overflow there in a hook, the JDK's class could not be used by the program either.
   */
  private static void initializeJdk() {
    new Throwable().getStackTrace();
    for (String cache : new String[] {"Byte$ByteCache", "Long$LongCache"}) {
      initializeClass("java.lang." + cache);
    }
  }

  private static boolean isRuntime(String name) {
    return PACKAGES.match(name) && !OPTIONAL.match(name);
  }

  private static void initializeClass(String name) {
    try {
      Class.forName(name, true, null);
    } catch (ClassNotFoundException e) {
      throw new NoClassDefFoundError(name);
    }
  }
}
