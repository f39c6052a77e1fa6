package dev.redflag.agent.context;

import dev.redflag.agent.context.HolderSearch.Holder;
import dev.redflag.agent.context.ProgramCode.Code;
import dev.redflag.agent.context.ProgramCode.Operand;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.instrument.classfile.ClassFiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Finds the locks that the methods of a stack trace have taken, and the fields that hold them. It
 * reads only class files, and names no field if the code allows several.
 */
public final class LockFields {
  private static final int MAX_STEPS = 12;
  private static final Pattern LINE = Pattern.compile(":(\\d+)\\)$");
  private static final Set<String> LOCKING = Set.of("lock", "lockInterruptibly", "tryLock");

  /** The methods of the JDK that return a part of a lock, or an element of a collection. */
  private static final Pattern PART =
      Pattern.compile("(as)?([rR]ead|[wW]rite)Lock|get|computeIfAbsent");

  /**
   * An instruction that takes a lock, or the start of a synchronized method.
   *
   * @param stack the stack trace at that time
   * @param field the qualified name of the field that holds the lock
   * @param isArgument whether the caller has passed the lock
   * @param isAlone whether the method takes no other lock
   */
  public record Acquisition(
      List<String> stack, @Nullable String field, boolean isArgument, boolean isAlone) {
    /**
     * Returns the frame that has chosen a lock, which is the caller of a helper. A method that
     * locks several objects of the program can order them itself, and is no helper.
     */
    public String chosenAt(Object lock) {
      boolean isBareLock = field != null && Frames.isJdk(lock.getClass().getName());
      return stack.get((isArgument && (isAlone || isBareLock) && stack.size() > 1) ? 1 : 0);
    }
  }

  private final ProgramCode program;

  LockFields(ProgramCode program) {
    this.program = program;
  }

  /** Returns a search in the classes of a loader. */
  public static LockFields of(ClassLoader loader) {
    ClassFiles files = new ClassFiles.OfLoader(loader);
    Map<String, Optional<ParsedClass>> parsed = new HashMap<>();
    return new LockFields(
        new ProgramCode(
            name ->
                Frames.isJdk(name)
                    ? null
                    : parsed
                        .computeIfAbsent(
                            name, key -> Optional.ofNullable(ParsedClass.read(files, key)))
                        .orElse(null)));
  }

  /** Returns the acquisitions up to the line of each frame, those of the outermost frame first. */
  public List<Acquisition> upTo(List<String> stack) {
    List<Acquisition> all = new ArrayList<>();
    for (int level = stack.size() - 1; level >= 0; level--) {
      all.addAll(inMethod(stack.subList(level, stack.size()), true));
    }
    return all;
  }

  /** Returns the acquisition in which a thread that holds another lock waits, if that is clear. */
  public @Nullable Acquisition awaitedBy(List<String> stack) {
    List<Acquisition> all = upTo(stack);
    List<Acquisition> onLine = all.stream().filter(one -> one.stack.equals(stack)).toList();
    // Of two on one line, the first is the one that the thread holds, if there is no other.
    return (onLine.size() == 1 || (onLine.size() == 2 && all.size() == 2))
        ? onLine.get(onLine.size() - 1)
        : null;
  }

  private List<Acquisition> inMethod(List<String> stack, boolean withHelpers) {
    StackTraceElement[] frames =
        stack.stream().map(LockFields::parse).toArray(StackTraceElement[]::new);
    List<Operand> onLine = program.onLine(frames, 0);
    if (onLine.isEmpty()) {
      return List.of();
    }
    Code code = onLine.get(0).code();
    boolean takesOne =
        Stream.of(code.method().instructions.toArray()).filter(LockFields::takesLock).count() == 1;
    List<Acquisition> found = new ArrayList<>();
    int line = -1;
    for (AbstractInsnNode insn : code.method().instructions) {
      if (insn instanceof LineNumberNode number) {
        if (line < 0 && (code.method().access & Opcodes.ACC_SYNCHRONIZED) != 0) {
          found.add(
              new Acquisition(at(number.line, stack), ofReceiver(code, frames), false, false));
        }
        line = number.line;
      } else if (withHelpers
          && insn instanceof MethodInsnNode call
          && call.desc.contains("Lock;)")
          && line < frames[0].getLineNumber()) {
        found.addAll(keptBy(call, at(line, stack)));
      } else if (takesLock(insn) && line <= frames[0].getLineNumber()) {
        Operand lock = new Operand(code, insn, ProgramCode.passedOperands(insn));
        boolean isArgument =
            lock.origin() instanceof VarInsnNode parameter && (parameter.var > 0 || isStatic(code));
        found.add(
            new Acquisition(
                at(line, stack), fieldOf(List.of(lock), frames, 0, 0), isArgument, takesOne));
      }
    }
    return List.copyOf(found);
  }

  /** Returns the acquisition of a helper that has returned without releasing its argument. */
  private List<Acquisition> keptBy(MethodInsnNode call, List<String> callers) {
    Code helper = program.codeOf(call);
    if (helper == null) {
      return List.of();
    }
    int line = -1;
    int lockLine = -1;
    for (AbstractInsnNode insn : helper.method().instructions) {
      if (insn instanceof LineNumberNode number) {
        line = number.line;
      } else if (insn instanceof MethodInsnNode inner && inner.name.equals("unlock")) {
        return List.of();
      } else if (insn instanceof MethodInsnNode && takesLock(insn)) {
        lockLine = line;
      }
    }
    String frame =
        helper.type().name.replace('/', '.')
            + '.'
            + call.name
            + '('
            + helper.type().sourceFile
            + ':'
            + lockLine
            + ')';
    return inMethod(Stream.concat(Stream.of(frame), callers.stream()).toList(), false);
  }

  private static boolean takesLock(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.MONITORENTER
        || (insn instanceof MethodInsnNode call
            && call.getOpcode() != Opcodes.INVOKESTATIC
            && call.owner.endsWith("Lock")
            && LOCKING.contains(call.name));
  }

  private static boolean isStatic(Code code) {
    return (code.method().access & Opcodes.ACC_STATIC) != 0;
  }

  private @Nullable String ofReceiver(Code code, StackTraceElement[] frames) {
    VarInsnNode receiver = new VarInsnNode(Opcodes.ALOAD, 0);
    return isStatic(code)
        ? null
        : fieldOf(program.argumentsFor(receiver, code.method(), frames, 1), frames, 1, 0);
  }

  /** Returns the field from which all these operands come, in the frame at a level. */
  private @Nullable String fieldOf(
      List<Operand> operands, StackTraceElement[] frames, int level, int steps) {
    List<@Nullable String> fields = new ArrayList<>();
    for (Operand operand : steps < MAX_STEPS ? operands : List.<Operand>of()) {
      fields.add(fieldOf(operand, frames, level, steps + 1));
    }
    return fields.stream().distinct().count() == 1 ? fields.get(0) : null;
  }

  private @Nullable String fieldOf(
      Operand operand, StackTraceElement[] frames, int level, int steps) {
    AbstractInsnNode source = operand.origin();
    Code code = operand.code();
    if (source instanceof FieldInsnNode field) {
      boolean isGenerated = HolderSearch.isCaptured(field) || field.name.startsWith("this$");
      return isGenerated ? null : Holder.of(field).qualifiedName();
    } else if (source instanceof VarInsnNode parameter) {
      List<Operand> arguments = program.argumentsFor(parameter, code.method(), frames, level + 1);
      return fieldOf(arguments, frames, level + 1, steps);
    } else if (source instanceof MethodInsnNode call) {
      Operand receiver = new Operand(code, call, ProgramCode.passedOperands(call));
      return (call.owner.startsWith("java/util/")
              && call.getOpcode() != Opcodes.INVOKESTATIC
              && PART.matcher(call.name).matches())
          ? fieldOf(List.of(receiver), frames, level, steps)
          : fieldOf(program.resultsOf(call), frames, frames.length, steps);
    }
    return null;
  }

  private static List<String> at(int line, List<String> stack) {
    List<String> then = new ArrayList<>(stack);
    then.set(0, LINE.matcher(stack.get(0)).replaceFirst(":" + line + ")"));
    return Collections.unmodifiableList(then);
  }

  private static StackTraceElement parse(String frame) {
    String method = Frames.method(frame);
    Matcher line = LINE.matcher(frame);
    return new StackTraceElement(
        Frames.className(frame),
        method.substring(method.lastIndexOf('.') + 1),
        null,
        line.find() ? Integer.parseInt(line.group(1)) : -1);
  }
}
