package dev.redflag.instrument.flow;

import dev.redflag.happensbefore.JdkFact;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * What the program goes on to do with a stream that it makes of a collection: nothing of the
 * elements is read when it is made, and how many are read afterwards hangs on that.
 */
public final class StreamUse {

  /** What the program does with a stream in the expression that makes it. */
  private enum Use {
    /** It goes through all elements. */
    EACH,
    /** It goes through some, or the JDK does, which called the lambda that returns it. */
    SOME,
    /** Nothing: who runs it reads what is in the source by then. */
    KEPT
  }

  private final MethodNode method;
  private final List<AbstractInsnNode> code;

  /** Ends of streams whose elements count as read where the stream is made. */
  private final Set<AbstractInsnNode> streamsTold = new HashSet<>();

  /** Follows the streams of one method, whose calls must be presented in code order. */
  public StreamUse(MethodNode method, AbstractInsnNode[] code) {
    this.code = Arrays.asList(code);
    this.method = method;
  }

  /**
   * The name under which a call is looked up: that of the method, with {@code :each} where it makes
   * a stream all of whose elements are read right behind it, with {@code :kept} where none is.
   */
  public String nameOf(MethodInsnNode insn) {
    if (!makes(insn)) {
      return insn.name;
    }
    return switch (useOf(insn)) {
      case EACH -> insn.name + ":each";
      case SOME -> insn.name;
      case KEPT -> insn.name + ":kept";
    };
  }

  /** Returns true if a call makes a stream, which reads its source only when it is run. */
  public static boolean makes(MethodInsnNode insn) {
    return insn.desc.startsWith("()Ljava/util/stream/")
        && !isOfStream(insn.owner)
        && switch (insn.name) {
          case "stream", "parallelStream", "chars", "codePoints" -> true;
          default -> false;
        };
  }

  /** Whether a call goes through all elements of a stream that was made elsewhere. */
  public boolean ends(MethodInsnNode insn) {
    return isOfStream(insn)
        && JdkFact.STREAM_END.holdsFor(insn.name)
        && !streamsTold.contains(insn);
  }

  /** Whether a call goes through some elements of a stream that was made elsewhere. */
  public boolean endsShort(MethodInsnNode insn) {
    return isOfStream(insn)
        && JdkFact.STREAM_SHORT_END.holdsFor(insn.name)
        && !streamsTold.contains(insn);
  }

  /** Returns true if a call runs a stream, and does not only return an iterator for it. */
  public static boolean runs(String owner, String name) {
    return isEnd(owner, name) && !name.equals("iterator");
  }

  /** Returns true if a terminal operation may return before it has seen all elements. */
  public static boolean mayStopEarly(String name) {
    return JdkFact.STREAM_SHORT_END.holdsFor(name);
  }

  /**
   * Whether a call goes through all or some elements of a stream.
   *
   * @param owner internal name of the class that it names
   * @param name the method's name
   */
  public static boolean isEnd(String owner, String name) {
    return isOfStream(owner)
        && (JdkFact.STREAM_END.holdsFor(name) || JdkFact.STREAM_SHORT_END.holdsFor(name));
  }

  /** What the instructions behind a call do with the stream that it makes. */
  private Use useOf(MethodInsnNode made) {
    boolean each = made.desc.equals("()Ljava/util/stream/Stream;"); // rows tell elements of these
    for (AbstractInsnNode insn : code.subList(code.indexOf(made) + 1, code.size())) {
      int opcode = insn.getOpcode();

      if (insn instanceof MethodInsnNode call && isOfStream(call)) {
        boolean all = JdkFact.STREAM_END.holdsFor(call.name);
        if (all || JdkFact.STREAM_SHORT_END.holdsFor(call.name)) {
          streamsTold.add(insn);
          return all && each ? Use.EACH : Use.SOME;
        }
        each &= JdkFact.STREAM_STAGE.holdsFor(call.name);
      } else if (opcode == Opcodes.ARETURN) {
        return method.name.startsWith("lambda$") ? Use.SOME : Use.KEPT;
      } else if (opcode == Opcodes.POP
          || opcode >= Opcodes.ISTORE && opcode <= Opcodes.SASTORE
          || opcode >= Opcodes.IFEQ && opcode <= Opcodes.RETURN
          || opcode == Opcodes.PUTFIELD
          || opcode == Opcodes.PUTSTATIC
          || opcode == Opcodes.ATHROW
          || opcode == Opcodes.IFNULL
          || opcode == Opcodes.IFNONNULL) {
        return Use.KEPT;
      }
    }
    return Use.KEPT;
  }

  private static boolean isOfStream(MethodInsnNode call) {
    return call.getOpcode() == Opcodes.INVOKEINTERFACE && isOfStream(call.owner);
  }

  private static boolean isOfStream(String owner) {
    return owner.startsWith("java/util/stream/") && owner.endsWith("Stream");
  }
}
