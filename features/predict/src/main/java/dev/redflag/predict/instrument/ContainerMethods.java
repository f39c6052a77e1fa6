package dev.redflag.predict.instrument;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

/** What the methods of thread-safe containers do, and which pairs of them form a check-then-act. */
@NullMarked
public final class ContainerMethods {
  private static final Names OWNERS =
      new Names(
          "java/util/(Map|SortedMap|NavigableMap|Hashtable|Dictionary|Properties|Collection|Set|SortedSet|NavigableSet|List|Vector|Stack|Queue|Deque)"
              + "|java/util/concurrent/(Concurrent.*|CopyOnWrite.*|\\w*(Queue|Deque)|atomic/Atomic(Boolean|Integer|Long|Reference))");

  private static final Names REMOVING =
      new Names("remove.*|poll.*|take.*|pop|clear|drainTo|retainAll");
  private static final Names STORING =
      new Names("put|putIfAbsent|compute.*|merge|replace|add|addIfAbsent");
  private static final Names ATOMIC_UPDATE =
      new Names("set|lazySet|compareAnd.*|weakCompareAnd.*|getAnd.*|.*AndGet");
  private static final Names TAKING =
      new Names(
          "remove|get|element|elementAt|(first|last)Element|(remove|get|poll)(First|Last)|poll|pop|take");

  private static final Set<String> ATOMIC_READS = Set.of("get", "intValue", "longValue");
  private static final Set<String> ATOMIC_WRITES = Set.of("set", "lazySet");
  private static final Set<String> SIZE_CHECKS = Set.of("isEmpty", "empty", "size", "peek");

  private ContainerMethods() {}

  /** The names that match a pattern. Each name is matched once. */
  private static final class Names {
    private final Pattern pattern;
    private final Map<String, Boolean> known = new ConcurrentHashMap<>();

    Names(String regex) {
      pattern = Pattern.compile(regex);
    }

    boolean contains(String name) {
      Boolean matches = known.get(name);
      if (matches == null) {
        matches = pattern.matcher(name).matches();
        known.put(name, matches);
      }
      return matches;
    }
  }

  /** How a call changes its container. */
  public enum Effect {
    NONE,
    STORES,
    REMOVES
  }

  /**
   * A pair of calls that must be atomic.
   *
   * @param onlyRemovals whether only a removal by another thread invalidates the check
   * @param fix the repair, as a clause
   */
  public record Rule(boolean onlyRemovals, String fix) {}

  static final Rule PUT =
      new Rule(
          false,
          "use putIfAbsent or computeIfAbsent to add a missing key, and compute or merge to change a value");
  private static final Rule GET = new Rule(true, "call get once, and test its result for null");
  private static final Rule ADD =
      new Rule(
          false,
          "test the result of add on a set, or use addIfAbsent on a CopyOnWriteArrayList; otherwise hold one lock across both calls");
  private static final Rule TAKE =
      new Rule(
          true,
          "call poll or peek once and test the result for null, or hold one lock across both calls");
  private static final Rule INDEX =
      new Rule(true, "iterate over a snapshot of the list, or hold one lock across both calls");
  private static final Rule SET =
      new Rule(
          false, "use compareAndSet, or an atomic update such as updateAndGet or incrementAndGet");

  static final Rule UPDATE =
      new Rule(
          false,
          "volatile does not make an update atomic; use an atomic class such as AtomicInteger, or hold one lock across the read and the write");

  /**
   * Returns whether an act takes what its check has found free. Threads that pass a turn to each
   * other compare and store other values.
   */
  static boolean claims(MethodInsnNode check, MethodInsnNode act) {
    int argument = act.getPrevious().getOpcode();
    return isAtomic(act)
        ? (argument >= Opcodes.ICONST_M1 && argument <= Opcodes.LDC)
        : check.name.startsWith("contains");
  }

  static boolean isContainerCall(MethodInsnNode call) {
    return ScheduleCalls.isVirtual(call)
        && call.owner.startsWith("java/util/")
        && OWNERS.contains(call.owner);
  }

  private static boolean isAtomic(MethodInsnNode call) {
    return call.owner.contains("/atomic/");
  }

  /** Returns whether a call's first argument is a key or an element. */
  static boolean isKeyed(MethodInsnNode call) {
    return call.desc.startsWith("(Ljava/lang/Object;") && !isAtomic(call);
  }

  static Effect effectOf(MethodInsnNode call) {
    if (isAtomic(call)) {
      return ATOMIC_UPDATE.contains(call.name) ? Effect.STORES : Effect.NONE;
    }
    if (REMOVING.contains(call.name)) {
      return Effect.REMOVES;
    }
    return (isKeyed(call) && STORING.contains(call.name)) ? Effect.STORES : Effect.NONE;
  }

  /** Returns whether a call forms a rule's pair with one of the given acts. */
  static boolean mayGuardAny(MethodInsnNode check, Collection<MethodInsnNode> acts) {
    for (MethodInsnNode act : acts) {
      if (ruleOf(check, act) != null) {
        return true;
      }
    }
    return false;
  }

  /** Returns the rule that two calls fall under, or null. */
  static @Nullable Rule ruleOf(MethodInsnNode check, MethodInsnNode act) {
    if (isAtomic(check) || isAtomic(act)) {
      return (check.owner.equals(act.owner)
              && ATOMIC_READS.contains(check.name)
              && ATOMIC_WRITES.contains(act.name))
          ? SET
          : null;
    }
    if (isKeyed(check) != isKeyed(act)) {
      return null;
    }
    if (!isKeyed(check)) {
      boolean applies = SIZE_CHECKS.contains(check.name) && TAKING.contains(act.name);
      return !applies ? null : act.desc.startsWith("(I)") ? INDEX : TAKE;
    }
    return switch (check.name) {
      case "containsKey" -> act.name.equals("put") ? PUT : act.name.equals("get") ? GET : null;
      case "get", "getOrDefault" -> act.name.equals("put") ? PUT : null;
      case "contains" -> act.name.equals("add") ? ADD : null;
      default -> null;
    };
  }
}
