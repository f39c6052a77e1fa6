package dev.redflag.instrument.schedule;

import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.MethodInsnNode;

/** What the methods of thread-safe containers do, and which pairs of them form a check-then-act. */
@NullMarked
public final class ContainerMethods {
  private static final Pattern OWNERS =
      Pattern.compile(
          "java/util/(Map|SortedMap|NavigableMap|Hashtable|Dictionary|Properties|Collection|Set|SortedSet|NavigableSet|List|Vector|Stack|Queue|Deque)"
              + "|java/util/concurrent/(Concurrent.*|CopyOnWrite.*|\\w*(Queue|Deque)|atomic/Atomic(Boolean|Integer|Long|Reference))");

  private static final Pattern REMOVING =
      Pattern.compile("remove.*|poll.*|take.*|pop|clear|drainTo|retainAll");
  private static final Pattern STORING =
      Pattern.compile("put|putIfAbsent|compute.*|merge|replace|add|addIfAbsent");
  private static final Pattern ATOMIC_UPDATE =
      Pattern.compile("set|lazySet|compareAnd.*|weakCompareAnd.*|getAnd.*|.*AndGet");
  private static final Pattern TAKING =
      Pattern.compile(
          "remove|get|element|elementAt|(first|last)Element|(remove|get|poll)(First|Last)|poll|pop|take");

  private ContainerMethods() {}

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

  static boolean isContainerCall(MethodInsnNode call) {
    return MethodCode.isVirtual(call)
        && call.owner.startsWith("java/util/")
        && OWNERS.matcher(call.owner).matches();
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
      return ATOMIC_UPDATE.matcher(call.name).matches() ? Effect.STORES : Effect.NONE;
    }
    if (REMOVING.matcher(call.name).matches()) {
      return Effect.REMOVES;
    }
    return (isKeyed(call) && STORING.matcher(call.name).matches()) ? Effect.STORES : Effect.NONE;
  }

  /** Returns the rule that two calls fall under, or null. */
  static @Nullable Rule ruleOf(MethodInsnNode check, MethodInsnNode act) {
    if (isAtomic(check) || isAtomic(act)) {
      return (check.owner.equals(act.owner)
              && Set.of("get", "intValue", "longValue").contains(check.name)
              && Set.of("set", "lazySet").contains(act.name))
          ? SET
          : null;
    }
    if (isKeyed(check) != isKeyed(act)) {
      return null;
    }
    if (!isKeyed(check)) {
      boolean applies =
          Set.of("isEmpty", "empty", "size", "peek").contains(check.name)
              && TAKING.matcher(act.name).matches();
      return !applies ? null : act.desc.startsWith("(I)") ? INDEX : TAKE;
    }
    return switch (check.name + " " + act.name) {
      case "containsKey put", "get put", "getOrDefault put" -> PUT;
      case "containsKey get" -> GET;
      case "contains add" -> ADD;
      default -> null;
    };
  }
}
