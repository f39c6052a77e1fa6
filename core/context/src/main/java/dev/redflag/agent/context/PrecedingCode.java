package dev.redflag.agent.context;

import dev.redflag.agent.context.ProgramCode.Operand;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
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
      if (at instanceof MethodInsnNode call && isWait(call)) {
        return call.name.startsWith("sleep") && code.endOfLoopAround(line, null) < 0;
      }
    }
    return false;
  }

  static boolean isWait(MethodInsnNode call) {
    return WAITS.contains(call.name);
  }
}
