package dev.redflag.agent.context;

import dev.redflag.agent.context.ProgramCode.Code;
import dev.redflag.agent.context.ProgramCode.Operand;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Recognizes a write that finishes something which its thread has already published. A volatile
 * field would remove that race, and the reader could still come first. "Before" means earlier in
 * the code, which is good enough for advice.
 */
final class LateWrites {
  private static final int MAX_CALLERS = 8;
  private static final Pattern CREATES = Pattern.compile("_?(create|new|build|construct|make)\\w*");
  private static final Pattern STORES =
      Pattern.compile("_?(put|add|offer|push|register|publish|send|set|cache|store)\\w*");
  private static final Set<String> WAITS = Set.of("await", "join", "wait");

  private final ProgramCode program;
  private final StackTraceElement[] stack;
  private final List<Operand> stores;

  /** Prepares the analysis of a write to the field with this simple name. */
  LateWrites(ProgramCode program, AccessRecord write, String field) {
    this.program = program;
    stack = write.stack();
    stores = program.onLine(stack, 0).stream().filter(use -> isStore(use.user(), field)).toList();
  }

  /**
   * Returns true if the method of the write, or one of its callers, has created the object and
   * passed it on, without a wait in between.
   */
  boolean followsHandOver() {
    return stores.stream()
        .filter(store -> store.user().getOpcode() == Opcodes.PUTFIELD)
        .anyMatch(store -> isLate(new Operand(store.code(), store.user(), 1), store, 0));
  }

  /** Returns the flag that the writing method has set, and that the reading one tests first. */
  @Nullable String flagBefore(AccessRecord read) {
    List<String> tested =
        program.onLine(read.stack(), 0).stream()
            .limit(1)
            .flatMap(use -> Stream.concat(before(use.user()), lineOf(read)))
            .filter(insn -> isFlag(insn) && !isStore(insn, nameOf(insn)))
            .map(LateWrites::nameOf)
            .toList();
    for (Operand store : stores) {
      Code code = store.code();
      for (AbstractInsnNode set : before(store.user()).filter(LateWrites::isFlag).toList()) {
        String flag = nameOf(set);
        // A flag that the method also resets marks work in progress, and promises no result.
        if (isStore(set, flag)
            && tested.contains(flag)
            && code.endOfLoopAround(store.user(), null) < 0
            && Stream.of(code.method().instructions.toArray())
                    .filter(insn -> isStore(insn, flag))
                    .count()
                == 1) {
          return flag;
        }
      }
    }
    return null;
  }

  private Stream<AbstractInsnNode> lineOf(AccessRecord access) {
    return program.onLine(access.stack(), 0).stream().map(Operand::user);
  }

  /** Follows the written object to the frame that has created it. */
  private boolean isLate(Operand object, Operand store, int level) {
    Code code = object.code();
    AbstractInsnNode source = object.origin();
    if (source instanceof VarInsnNode parameter) {
      if (parameter.var == 0
          && code.method().name.equals("<init>")
          && isPassedOn(object, parameter, store, false)) {
        return true;
      }
      return level < MAX_CALLERS
          && program.argumentsFor(parameter, code.method(), stack, level + 1).stream()
              .anyMatch(argument -> isLate(argument, store, level + 1));
    } else if (source instanceof FieldInsnNode load) {
      source =
          before(load)
              .filter(insn -> isStore(insn, load.name))
              .findFirst()
              .map(insn -> new Operand(code, insn, 0).origin())
              .orElse(null);
    }
    return source != null
        && creates(source)
        && code.endOfLoopAround(object.user(), source) < 0
        && isPassedOn(object, source, store, level == 0);
  }

  private boolean creates(AbstractInsnNode source) {
    return source.getOpcode() == Opcodes.NEW
        || (source instanceof MethodInsnNode call
            && (CREATES.matcher(call.name).matches() || returnsNewObject(call)));
  }

  private boolean returnsNewObject(MethodInsnNode call) {
    List<Operand> results = program.resultsOf(call);
    return !results.isEmpty()
        && results.stream()
            .map(Operand::origin)
            .allMatch(origin -> origin != null && origin.getOpcode() == Opcodes.NEW);
  }

  /**
   * Looks for a hand-over before the use of an object.
   *
   * @param byAnyCall whether any call counts. Set-up code often passes its object to helpers.
   */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isPassedOn(
      Operand object, AbstractInsnNode creation, Operand store, boolean byAnyCall) {
    Code code = object.code();
    // A thread that was given a task may be stopped by a flag, or be left to run for a while.
    boolean mustBeStored = isFlag(store.user());
    for (AbstractInsnNode at : before(object.user()).toList()) {
      if (at instanceof MethodInsnNode call && WAITS.contains(call.name)) {
        return false;
      }
      mustBeStored |= at instanceof MethodInsnNode call && PrecedingCode.isWait(call);
      for (int depth = 0; depth < ProgramCode.keptOperands(at); depth++) {
        if (new Operand(code, at, depth).origin() == creation
            && !isPartOfNewObject(code, at)
            && (isStoring(at) || (!mustBeStored && (byAnyCall || startsTask(at))))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Nobody sees the field of an object that is itself under construction. */
  private static boolean isPartOfNewObject(Code code, AbstractInsnNode insn) {
    AbstractInsnNode holder =
        insn.getOpcode() == Opcodes.PUTFIELD ? new Operand(code, insn, 1).origin() : null;
    return holder != null
        && (holder.getOpcode() == Opcodes.NEW
            || (holder instanceof VarInsnNode parameter
                && parameter.var == 0
                && code.method().name.equals("<init>")));
  }

  private static boolean startsTask(AbstractInsnNode insn) {
    return insn instanceof MethodInsnNode call
        && (call.owner.startsWith("java/lang/Thread") || call.name.matches("submit|execute"));
  }

  private static boolean isStoring(AbstractInsnNode insn) {
    return insn instanceof MethodInsnNode call
        ? STORES.matcher(call.name).matches()
        : insn.getOpcode() != Opcodes.INVOKEDYNAMIC;
  }

  /** Returns the instructions before one, the nearest first. */
  private static Stream<AbstractInsnNode> before(AbstractInsnNode insn) {
    return Stream.iterate(insn.getPrevious(), at -> at != null, AbstractInsnNode::getPrevious);
  }

  private static boolean isFlag(AbstractInsnNode insn) {
    return insn instanceof FieldInsnNode access && access.desc.equals("Z");
  }

  private static String nameOf(AbstractInsnNode access) {
    return ((FieldInsnNode) access).name;
  }

  private static boolean isStore(AbstractInsnNode insn, String field) {
    return (insn.getOpcode() == Opcodes.PUTFIELD || insn.getOpcode() == Opcodes.PUTSTATIC)
        && nameOf(insn).equals(field);
  }
}
