package dev.redflag.scan.change;

import static dev.redflag.scan.change.ChangedMembers.nameOf;

import dev.redflag.analysis.scan.Change.LostGuard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds what kept threads apart in the base's version of a class, and is gone now. */
final class Guards {
  private static final Pattern THREAD_SAFE_TYPE =
      Pattern.compile(
          "(?<=[/.])((Concurrent|CopyOnWrite|Atomic|synchronized)[A-Z]\\w+|\\w*Blocking(Queue|Deque)|ThreadLocal|LongAdder|Hashtable|Vector|StringBuffer)\\b");

  private static final Pattern ACQUIRE =
      Pattern.compile("lock|lockInterruptibly|tryLock|(read|write)Lock\\(\\)J");

  /**
   * The fields and methods that a method uses with and without a lock, once for each use.
   *
   * @param lock what the source calls its lock, or null if it has none
   */
  private record Uses(@Nullable String lock, List<String> locked, List<String> unlocked) {
    static final Uses NONE = new Uses(null, List.of(), List.of());

    /** Follows the order of the instructions, in which a lock's region ends at its last release. */
    static Uses of(MethodNode method) {
      String lock = (method.access & Opcodes.ACC_SYNCHRONIZED) != 0 ? "synchronized" : null;
      boolean isAlwaysLocked = lock != null;
      List<String> locked = new ArrayList<>();
      List<String> pending = new ArrayList<>();
      List<String> unlocked = new ArrayList<>();
      for (AbstractInsnNode insn : method.instructions) {
        MethodInsnNode call =
            insn instanceof MethodInsnNode each && each.owner.endsWith("Lock") ? each : null;
        if (insn.getOpcode() == Opcodes.MONITORENTER || (call != null && isAcquire(call))) {
          (isAlwaysLocked ? locked : unlocked).addAll(pending);
          pending.clear();
          lock = call == null ? "synchronized" : "the lock";
        } else if (insn.getOpcode() == Opcodes.MONITOREXIT
            || (call != null && call.name.startsWith("unlock"))) {
          locked.addAll(pending);
          pending.clear();
        } else if (insn instanceof FieldInsnNode field) {
          pending.add(nameOf(field.owner, field.name));
        } else if (insn instanceof MethodInsnNode other && call == null) {
          pending.add(nameOf(other.owner, other.name));
        }
      }
      (isAlwaysLocked ? locked : unlocked).addAll(pending);
      return new Uses(lock, locked, unlocked);
    }

    private static boolean isAcquire(MethodInsnNode call) {
      return ACQUIRE.matcher(call.name).matches()
          || ACQUIRE.matcher(call.name + call.desc).matches();
    }
  }

  private Guards() {}

  static List<LostGuard> lostBetween(ClassNode before, ClassNode after) {
    List<LostGuard> lost = new ArrayList<>();
    Map<String, MethodNode> present = Bytecode.methodsOf(after);
    Bytecode.methodsOf(before)
        .forEach((key, method) -> ofMethod(after, method, present.get(key)).ifPresent(lost::add));
    for (FieldNode field : after.fields) {
      Optional<FieldNode> old =
          before.fields.stream().filter(each -> each.name.equals(field.name)).findFirst();
      (old.isPresent()
              ? ofField(before, old.get(), after, field)
              : ofNewField(before, after, field))
          .ifPresent(lost::add);
    }
    return lost;
  }

  private static Optional<LostGuard> ofMethod(
      ClassNode type, MethodNode before, @Nullable MethodNode after) {
    Uses past = Uses.of(before);
    Uses now = after == null ? Uses.NONE : Uses.of(after);
    String method = nameOf(type.name, before.name);
    String shown = simple(type, before.name);
    if (past.lock == null) {
      return Optional.empty();
    } else if (now.lock == null || hasLostOuterMonitor(before, after)) {
      Set<String> members = new HashSet<>(past.locked);
      members.add(method);
      String lock = now.lock == null ? past.lock : "synchronized";
      return lost(
          type, members, "removes " + lock + " from " + shown, "restore " + lock + " in " + shown);
    }
    Set<String> moved = new TreeSet<>(past.locked);
    moved.removeIf(
        use ->
            Collections.frequency(now.locked, use) >= Collections.frequency(past.locked, use)
                || Collections.frequency(now.unlocked, use)
                    <= Collections.frequency(past.unlocked, use));
    if (moved.isEmpty()) {
      return Optional.empty();
    }
    String first =
        moved.stream()
            .filter(use -> use.startsWith(nameOf(type.name, "")))
            .findFirst()
            .orElse(moved.iterator().next());
    String use = "a use of " + first.substring(first.lastIndexOf('.') + 1);
    moved.add(method);
    return lost(
        type,
        moved,
        "moves " + use + " out of the lock in " + shown,
        "move " + use + " back under the lock in " + shown);
  }

  /** Returns true if a method is no longer synchronized, and has no new lock in return. */
  private static boolean hasLostOuterMonitor(MethodNode before, @Nullable MethodNode after) {
    return after != null
        && (before.access & ~after.access & Opcodes.ACC_SYNCHRONIZED) != 0
        && countAcquires(after) <= countAcquires(before);
  }

  private static long countAcquires(MethodNode method) {
    return Stream.of(method.instructions.toArray())
        .filter(
            insn ->
                insn.getOpcode() == Opcodes.MONITORENTER
                    || (insn instanceof MethodInsnNode call && Uses.isAcquire(call)))
        .count();
  }

  private static Optional<LostGuard> ofField(
      ClassNode past, FieldNode before, ClassNode type, FieldNode after) {
    Set<String> members = Set.of(nameOf(type.name, after.name));
    String shown = simple(type, after.name);
    if ((before.access & ~after.access & Opcodes.ACC_VOLATILE) != 0
        && (after.access & Opcodes.ACC_FINAL) == 0) {
      return lost(type, members, "removes volatile from " + shown, "restore volatile on " + shown);
    }
    return threadSafeTypeOf(past, before)
        .filter(name -> threadSafeTypeOf(type, after).isEmpty())
        .flatMap(
            name ->
                lost(
                    type,
                    members,
                    "replaces the " + name + " in " + shown,
                    "restore the " + name + " in " + shown));
  }

  private static Optional<String> threadSafeTypeOf(ClassNode type, FieldNode field) {
    return Stream.concat(
            Stream.of(field.desc),
            Bytecode.initialValueOf(type, field).stream().map(Bytecode::ofInstruction))
        .flatMap(text -> THREAD_SAFE_TYPE.matcher(text).results())
        .map(match -> match.group())
        .findFirst();
  }

  /** Finds an object that each call had for itself, and that all calls now share. */
  private static Optional<LostGuard> ofNewField(
      ClassNode before, ClassNode after, FieldNode field) {
    Map<String, MethodNode> past = Bytecode.methodsOf(before);
    for (Map.Entry<String, MethodNode> present : Bytecode.methodsOf(after).entrySet()) {
      MethodNode old = past.get(present.getKey());
      if (old != null
          && !old.name.startsWith("<")
          && field.desc.length() > 1
          && countLocals(old, field.desc) > countLocals(present.getValue(), field.desc)
          && Stream.of(present.getValue().instructions.toArray())
              .anyMatch(insn -> insn instanceof FieldInsnNode use && use.name.equals(field.name))) {
        String object = Type.getType(field.desc).getClassName().replaceFirst(".*[.$]", "");
        String method = simple(after, old.name);
        return lost(
            after,
            Set.of(nameOf(after.name, field.name)),
            "moves the %s of %s from a local variable into the field %s"
                .formatted(object, method, field.name),
            "make the %s a local variable of %s again".formatted(object, method));
      }
    }
    return Optional.empty();
  }

  private static long countLocals(MethodNode method, String descriptor) {
    return Stream.ofNullable(method.localVariables)
        .flatMap(List::stream)
        .filter(local -> local.desc.equals(descriptor))
        .count();
  }

  private static String simple(ClassNode type, String member) {
    return type.name.substring(type.name.lastIndexOf('/') + 1) + '.' + member;
  }

  private static Optional<LostGuard> lost(
      ClassNode type, Set<String> members, String loss, String fix) {
    return Optional.of(new LostGuard(type.name.replace('/', '.'), Set.copyOf(members), loss, fix));
  }
}
