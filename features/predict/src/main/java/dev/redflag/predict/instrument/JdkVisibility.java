package dev.redflag.predict.instrument;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.runtime.detector.Unobserved;
import dev.redflag.runtime.thread.Prefixes;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;

/**
 * The JDK code that prediction may trust: it shares no state between threads, or Redflag models all
 * that it shares. Everything else in the JDK counts as unobserved. A wrong entry here can cause a
 * false prediction; a missing one only turns predictions into suspicions.
 */
@NullMarked
public final class JdkVisibility {
  /** The result for a call whose visibility depends on the class of its receiver. */
  static final int BY_RECEIVER = -1;

  private static final Prefixes JDK =
      Prefixes.of(
          "java/", "javax/", "jdk/", "sun/", "com/sun/", "org/w3c/", "org/xml/", "org/ietf/");

  private static final String VALUES =
      "String|Boolean|Byte|Character|Short|Integer|Long|Float|Double|StringBuilder";

  private static final String COLLECTIONS =
      "ArrayList|LinkedList|ArrayDeque|HashMap|LinkedHashMap|TreeMap|HashSet|LinkedHashSet|TreeSet";

  private static final Pattern RECEIVERS =
      Pattern.compile(
          "java\\.lang\\.("
              + VALUES
              + "|Object|Class|Enum|Record|Number|ThreadLocal(\\$.*)?)"
              + "|java\\.util\\.("
              + COLLECTIONS
              + "|ImmutableCollections|Optional|UUID)(\\$.*)?"
              + "|java\\.util\\.concurrent\\.(TimeUnit|ThreadLocalRandom|atomic\\.Atomic(Boolean|Integer|Long|Reference))"
              + "|java\\.math\\.Big(Integer|Decimal)|java\\.time\\.(Duration|Instant)");

  /** Classes whose methods are trusted if they take only primitives, strings and arrays. */
  private static final Pattern PLAIN_OWNERS =
      Pattern.compile(
          "java/lang/("
              + VALUES
              + "|Object|Enum|Record|Math|StrictMath|ThreadLocal|\\w*Exception|\\w*Error)"
              + "|java/util/("
              + COLLECTIONS
              + "|Arrays)|java/time/Duration|java/math/\\w+"
              + "|java/util/concurrent/(CountDownLatch|locks/Reentrant\\w+|atomic/Atomic\\w+)");

  private static final Pattern METHODS =
      Pattern.compile(
          "java/lang/Thread\\.(<init>|start|join|sleep|yield|onSpinWait|currentThread|getName|setName|setDaemon|holdsLock)"
              + "|java/lang/System\\.(arraycopy|nanoTime|currentTimeMillis|identityHashCode)"
              + "|java/lang/Object\\.(getClass|wait|notify|notifyAll)"
              + "|java/util/(Objects\\.requireNonNull|(List|Set|Map|Optional)\\.of)"
              + "|java/util/concurrent/(CountDownLatch\\.(await|countDown)|ThreadLocalRandom\\.current)"
              + "|java/util/concurrent/locks/LockSupport\\.parkNanos");

  private JdkVisibility() {}

  /** Returns whether all calls on objects of a JDK class are trusted. */
  public static boolean isObserved(String className) {
    return RECEIVERS.matcher(className).matches();
  }

  static boolean isJdk(String internalName) {
    return JDK.match(internalName);
  }

  /**
   * Returns the {@code Unobserved} constant of a call that names a JDK class, or {@link
   * #BY_RECEIVER}.
   */
  static int of(String owner, String name, String descriptor, boolean virtual) {
    if (METHODS.matcher(owner + "." + name).matches()
        || (owner.startsWith("java/util/concurrent/locks/") && JdkFact.LOCKING.holdsFor(name))
        || (PLAIN_OWNERS.matcher(owner).matches()
            && hasPlainArguments(descriptor)
            && (!virtual || owner.equals("java/lang/String")))) {
      return Unobserved.NOTHING;
    }
    if (JdkFact.INSPECTS_THREADS.holdsFor(name)) {
      return Unobserved.INSPECTS_THREADS;
    }
    if (owner.equals("java/io/PrintStream") && JdkFact.PRINTING.holdsFor(name)) {
      return Unobserved.WRITES;
    }
    return virtual ? BY_RECEIVER : Unobserved.COMMUNICATES;
  }

  /**
   * Returns whether a method of an application's class may be an inherited one that inspects
   * threads.
   */
  static boolean mayInspect(String name, String descriptor) {
    return JdkFact.INSPECTS_THREADS.holdsFor(name)
        && (descriptor.endsWith("Thread$State;")
            || name.contains("Queue")
            || name.endsWith("Locked"));
  }

  static boolean hasPlainArguments(String descriptor) {
    for (Type argument : Type.getArgumentTypes(descriptor)) {
      if (argument.getSort() == Type.OBJECT
          && !argument.getClassName().equals("java.lang.String")) {
        return false;
      }
    }
    return true;
  }
}
