package dev.redflag.instrument.jdk;

import dev.redflag.happensbefore.QuietClasses;
import dev.redflag.instrument.classfile.MethodPatch;
import dev.redflag.instrument.flow.FrameLocals;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * Mutes the calls that a quiet class makes: around each stand two hooks, the first of which returns
 * what the second is given.
 *
 * <p>That is kept in a local variable of the whole method, which all its frames are told of: it is
 * -1 up to the first muted call. A muted call may throw: each of the method's handlers that covers
 * one, and a last handler behind the method's own, gives the variable to the second hook as well.
 */
final class QuietWeaver {
  private final MethodNode method;
  private final Set<AbstractInsnNode> calls;

  /** The local variable that keeps what the first hook returned. */
  private final int kept;

  private QuietWeaver(MethodNode method, Set<AbstractInsnNode> calls) {
    this.method = method;
    this.calls = calls;
    this.kept = method.maxLocals;
  }

  /** Weaves a class; null where it makes no such calls. */
  static byte[] weave(QuietClasses quiet, String internalName, byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    Set<String> callers = new Search(quiet, internalName).callers(reader, bytes);
    if (callers.isEmpty()) {
      return null;
    }
    return new QuietClassVisitor(quiet, internalName, callers).weave(reader);
  }

  /** Finds the methods with such calls: the others are copied as they are. */
  private static final class Search extends CallSearch {
    private final QuietClasses quiet;
    private final String className;

    Search(QuietClasses quiet, String className) {
      this.quiet = quiet;
      this.className = className;
    }

    @Override
    boolean matches(String owner, String name) {
      return !name.equals("<init>") && quiet.mutes(className, owner);
    }
  }

  private static final class QuietClassVisitor extends MethodPatch {
    private final QuietClasses quiet;
    private final String className;
    private final Set<String> methods;

    QuietClassVisitor(QuietClasses quiet, String className, Set<String> methods) {

      this.quiet = quiet;
      this.className = className;
      this.methods = methods;
    }

    byte[] weave(ClassReader reader) {
      return applyComputingSizes(reader, ClassReader.EXPAND_FRAMES);
    }

    @Override
    protected boolean selects(String name, String descriptor) {
      return methods.contains(name + descriptor);
    }

    @Override
    protected boolean tryPatch(MethodNode method) {
      Set<AbstractInsnNode> calls = mutedCalls(method);
      if (!calls.isEmpty()) {
        new QuietWeaver(method, calls).weave();
      }
      return true;
    }

    /** The calls to mute: in a constructor only those after that of the superclass's. */
    private Set<AbstractInsnNode> mutedCalls(MethodNode method) {
      Set<AbstractInsnNode> calls = new HashSet<>();
      for (int i = Instructions.endOfDelegation(method); i < method.instructions.size(); i++) {
        if (method.instructions.get(i) instanceof MethodInsnNode call
            && !call.name.equals("<init>")
            && quiet.mutes(className, call.owner)) {
          calls.add(call);
        }
      }
      return calls;
    }
  }

  private void weave() {
    InsnList code = method.instructions;

    Set<LabelNode> handlers = new HashSet<>();
    LabelNode last = new LabelNode();
    for (AbstractInsnNode call : calls) {
      for (TryCatchBlockNode block : Instructions.handlersOf(method, call)) {
        handlers.add(block.handler);
      }
    }
    for (AbstractInsnNode call : calls) {
      around(call, last);
    }
    for (LabelNode handler : handlers) {
      unmute(Emitter.after(code, frameAt(handler)));
    }
    tellFrames();
    Emitter.atStart(code).push(-1).local(Opcodes.ISTORE, kept);
    end(last);
  }

  private void around(AbstractInsnNode call, LabelNode last) {
    InsnList code = method.instructions;
    LabelNode from = new LabelNode();
    LabelNode to = new LabelNode();
    Emitter.before(code, call).call(Hooks.MUTE).local(Opcodes.ISTORE, kept).add(from);
    unmute(Emitter.after(code, call).add(to));
    method.tryCatchBlocks.add(new TryCatchBlockNode(from, to, last, null));
  }

  private Emitter unmute(Emitter emitter) {
    return emitter.local(Opcodes.ILOAD, kept).call(Hooks.UNMUTE);
  }

  /**
   * The frame at a label, or the label itself where there is none: the JVM drops the frames of the
   * classes in its archive, and gives them to a retransformation without.
   */
  private static AbstractInsnNode frameAt(LabelNode label) {
    FrameNode frame = Instructions.frameAt(label);
    return frame == null ? label : frame;
  }

  /** Enters the variable into each frame. */
  private void tellFrames() {
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof FrameNode frame) {
        frame.local = FrameLocals.with(frame.local, kept, List.of(Opcodes.INTEGER));
      }
    }
  }

  /** The last handler: it throws again. */
  private void end(LabelNode last) {
    List<Object> locals = FrameLocals.with(null, kept, List.of(Opcodes.INTEGER));
    InsnList code = method.instructions;
    code.add(last);
    code.add(
        new FrameNode(
            Opcodes.F_NEW,
            locals.size(),
            locals.toArray(),
            1,
            new Object[] {Type.getInternalName(Throwable.class)}));
    unmute(Emitter.atEnd(code)).op(Opcodes.ATHROW);
  }
}
