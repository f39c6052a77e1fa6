package dev.redflag.agent.context;

import dev.redflag.agent.context.ProgramCode.Operand;
import dev.redflag.instrument.flow.ValueSources;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * What a method does before it reaches the line of a stack frame. "Before" means earlier in the
 * code, which is good enough for advice.
 */
final class PrecedingCode {
  private static final Set<String> WAITS =
      Set.of("sleep", "sleepUninterruptibly", "await", "join", "wait", "parkNanos");

  private final ProgramCode.Code code;

  /** The instructions of the frame's line. */
  private final List<AbstractInsnNode> onLine;

  private PrecedingCode(List<Operand> uses) {
    code = uses.get(0).code();
    onLine = uses.stream().filter(use -> use.code().equals(code)).map(Operand::user).toList();
  }

  /** Returns the code of a frame, or null if its class file or its line is unknown. */
  static @Nullable PrecedingCode of(@Nullable ParsedClass code, StackTraceElement frame) {
    List<Operand> uses = ProgramCode.onLine(code, frame);
    return uses.isEmpty() ? null : new PrecedingCode(uses);
  }

  /** Returns true if the method's last wait before the line is a sleep that does not poll it. */
  boolean endsWithSleep() {
    AbstractInsnNode line = onLine.get(0);
    for (AbstractInsnNode at = line.getPrevious(); at != null; at = at.getPrevious()) {
      if (at instanceof MethodInsnNode call && WAITS.contains(call.name)) {
        return call.name.startsWith("sleep") && code.endOfLoopAround(line, null) < 0;
      }
    }
    return false;
  }

  /**
   * Returns true if the line sets a field of an object that the method has created and already
   * passed on, without a wait in between. Such a write is meant to be part of the object's set-up.
   */
  boolean initializesAfterHandOver(String field) {
    return onLine.stream()
        .anyMatch(store -> isStore(store, field) && isLate(store, code.sources()));
  }

  private boolean isLate(AbstractInsnNode store, ValueSources sources) {
    AbstractInsnNode creation = sources.onlyProducer(store, 1);
    if (creation == null
        || creation.getOpcode() != Opcodes.NEW
        || code.endOfLoopAround(store, creation) >= 0) {
      return false;
    }
    for (AbstractInsnNode at = store.getPrevious(); at != null; at = at.getPrevious()) {
      if (at instanceof MethodInsnNode call && WAITS.contains(call.name)) {
        return false;
      }
      for (int depth = 0; depth < ProgramCode.passedOperands(at); depth++) {
        if (sources.operand(at, depth).contains(creation)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isStore(AbstractInsnNode instruction, String field) {
    return instruction instanceof FieldInsnNode access
        && access.getOpcode() == Opcodes.PUTFIELD
        && access.name.equals(field);
  }
}
