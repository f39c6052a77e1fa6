package dev.redflag.instrument.pipeline;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.link.Placeholders;
import dev.redflag.instrument.link.Target;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.CodeSizeEvaluator;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The hooks that features have requested for one method. They name instructions by index, so they
 * can be inserted into any copy of it. Within a layer, a later hook is closer to its instruction.
 * This class uses no lambdas, because it also sees the JDK load.
 */
public final class MethodHooks {
  /** Where hooks go, relative to those of the detector. */
  public enum Layer {
    /**
     * Around them, so that a thread that waits in a hook is never between an access and its check.
     */
    OUTER,
    /** Around them, and only if the detector does not check the method's accesses. */
    UNCHECKED,
    /** Between them and the instruction. */
    INNER
  }

  enum Position {
    BEFORE,
    AFTER,
    INSTEAD,
    ENTRY,
    THROW
  }

  record Request(Layer layer, Position position, int index, List<AbstractInsnNode> code) {}

  /** A constant that differs between JVMs, so that the class cache must know it by its ordinal. */
  static final class JvmNumber extends LdcInsnNode {
    private final int ordinal;

    JvmNumber(int value, int ordinal) {
      super(value);
      this.ordinal = ordinal;
    }
  }

  private static final int MAX_SIZE = 65_000;

  final List<Request> requests = new ArrayList<>();
  private final MethodNode method;
  private final boolean hasFrames;
  private final AbstractInsnNode[] asRead;
  private int committed;

  MethodHooks(MethodNode method, boolean hasFrames) {
    this.method = method;
    this.hasFrames = hasFrames;
    this.asRead = method.instructions.toArray();
  }

  /** Returns the bytecode index of each node, or -1 for one that the class file does not have. */
  public int[] indices() {
    int[] indices = new int[method.instructions.size()];
    Arrays.fill(indices, -1);
    if (method instanceof RecordedMethod recorded) {
      int[] read = recorded.indices();
      for (int i = 0; i < asRead.length; i++) {
        indices[method.instructions.indexOf(asRead[i])] = read[i];
      }
    }
    return indices;
  }

  /** Returns an upper bound of the hooks' size in bytes. */
  public int size() {
    CodeSizeEvaluator size = new CodeSizeEvaluator(null);
    for (Request request : requests) {
      for (AbstractInsnNode insn : request.code) {
        insn.accept(size);
      }
    }
    return size.getMaxSize();
  }

  boolean fit() {
    if (requests.size() == committed) {
      return true;
    }
    CodeSizeEvaluator size = new CodeSizeEvaluator(null);
    method.instructions.accept(size);
    return size.getMinSize() + size() <= MAX_SIZE;
  }

  /** Keeps or withdraws the requests since the last call. */
  void settle(boolean keep) {
    while (!keep && requests.size() > committed) {
      requests.remove(requests.size() - 1);
    }
    committed = requests.size();
  }

  long digest() {
    long digest = 0;
    for (Request request : requests) {
      digest =
          mix(
              mix(mix(digest, request.index + 1L), request.layer.name().hashCode()),
              request.position.name().hashCode());
      for (AbstractInsnNode insn : request.code) {
        digest = mix(digest, digestOf(insn));
      }
    }
    return digest;
  }

  private static long digestOf(AbstractInsnNode insn) {
    long operands = 0;
    if (insn instanceof MethodInsnNode call) {
      operands = Objects.hash(call.owner, call.name, call.desc);
    } else if (insn instanceof VarInsnNode local) {
      operands = local.var;
    } else if (insn instanceof LdcInsnNode constant) {
      operands =
          insn instanceof JvmNumber number ? mix(1, number.ordinal) : constant.cst.hashCode();
    } else if (insn instanceof FieldInsnNode field) {
      operands = Objects.hash(field.owner, field.name, field.desc);
    } else if (insn instanceof IntInsnNode push) {
      operands = push.operand;
    } else if (insn instanceof TypeInsnNode type) {
      operands = type.desc.hashCode();
    } else if (insn instanceof InvokeDynamicInsnNode dynamic) {
      operands = Objects.hash(dynamic.desc, dynamic.bsm, Arrays.hashCode(dynamic.bsmArgs));
    }
    return mix(insn.getOpcode() * 16L + insn.getType(), operands);
  }

  static long mix(long digest, long value) {
    return Long.rotateLeft(digest * 0x9E3779B97F4A7C15L, 29) + value;
  }

  /** Inserts all hooks into a copy of the method that gets none from the detector. */
  public void insertAll(MethodNode copy, @Nullable Placeholders placeholders) {
    AbstractInsnNode[] original = copy.instructions.toArray();
    insertOuter(copy, original, false, placeholders);
    insertInner(copy, original, placeholders);
  }

  /** Inserts the outer hooks, and returns the indices of the instructions that will be replaced. */
  public BitSet insertOuter(
      MethodNode copy,
      AbstractInsnNode[] original,
      boolean checked,
      @Nullable Placeholders placeholders) {
    BitSet replaced = new BitSet();
    for (Request request : requests) {
      if (request.position == Position.INSTEAD) {
        replaced.set(request.index);
      } else if (request.layer == Layer.OUTER || (request.layer == Layer.UNCHECKED && !checked)) {
        insert(copy, request, original[request.index], placeholders);
      }
    }
    return replaced;
  }

  /** Inserts the inner hooks, and then replaces instructions. */
  public void insertInner(
      MethodNode copy, AbstractInsnNode[] original, @Nullable Placeholders placeholders) {
    for (Request request : requests) {
      if (request.layer == Layer.INNER && request.position != Position.INSTEAD) {
        insert(copy, request, original[request.index], placeholders);
      }
    }
    BitSet replaced = new BitSet();
    for (Request request : requests) {
      if (request.position == Position.INSTEAD && !replaced.get(request.index)) {
        replaced.set(request.index);
        insert(copy, request, original[request.index], placeholders);
        copy.instructions.remove(original[request.index]);
      }
    }
  }

  private void insert(
      MethodNode copy,
      Request request,
      AbstractInsnNode insn,
      @Nullable Placeholders placeholders) {
    InsnList code = copyOf(request.code, placeholders);
    if (request.position == Position.ENTRY) {
      copy.instructions.insert(code);
    } else if (request.position == Position.THROW) {
      addHandler(copy, code);
    } else if (request.position == Position.AFTER) {
      if (insn.getOpcode() == Opcodes.MONITORENTER || insn.getOpcode() == Opcodes.MONITOREXIT) {
        code.insert(moveRanges(copy, insn));
      }
      copy.instructions.insert(insn, code);
    } else {
      if (insn.getOpcode() == Opcodes.NEW) {
        code.add(relabel(copy, insn));
      }
      copy.instructions.insertBefore(insn, code);
    }
  }

  private static InsnList copyOf(List<AbstractInsnNode> code, @Nullable Placeholders placeholders) {
    Map<LabelNode, LabelNode> labels = new HashMap<>();
    for (AbstractInsnNode insn : code) {
      if (insn instanceof LabelNode label) {
        labels.put(label, new LabelNode());
      }
    }
    InsnList copy = new InsnList();
    for (AbstractInsnNode insn : code) {
      if (placeholders != null && insn instanceof JvmNumber number) {
        copy.add(new LdcInsnNode(placeholders.of(new Target.OfHookNumber(number.ordinal))));
      } else if (insn instanceof LdcInsnNode push
          && push.cst instanceof Integer value
          && (value & Placeholders.MARK) != 0) {
        copy.add(new LdcInsnNode(value & ~Placeholders.MARK)); // It would look like a placeholder.
        copy.add(new LdcInsnNode(Placeholders.MARK));
        copy.add(new InsnNode(Opcodes.IOR));
      } else {
        copy.add(insn.clone(labels));
      }
    }
    return copy;
  }

  private void addHandler(MethodNode copy, InsnList code) {
    LabelNode from = new LabelNode();
    LabelNode handler = new LabelNode();
    copy.instructions.insert(from);
    copy.instructions.add(handler);
    if (hasFrames) {
      copy.visitFrame(Opcodes.F_NEW, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"});
    }
    copy.instructions.add(code);
    copy.visitInsn(Opcodes.ATHROW);
    copy.tryCatchBlocks.add(new TryCatchBlockNode(from, handler, handler, null));
  }

  /**
   * Makes the handlers that release a monitor cover a hook exactly if the monitor is held there.
   * HotSpot compiles no method that could release it twice, or not at all.
   */
  @SuppressWarnings("ReferenceEquality")
  private static LabelNode moveRanges(MethodNode copy, AbstractInsnNode insn) {
    LabelNode boundary = new LabelNode();
    boolean enters = insn.getOpcode() == Opcodes.MONITORENTER;
    for (AbstractInsnNode next = insn.getNext();
        next != null && next.getOpcode() < 0;
        next = next.getNext()) {
      for (TryCatchBlockNode block : copy.tryCatchBlocks) {
        block.start = (enters && block.start == next) ? boundary : block.start;
        block.end = (!enters && block.end == next) ? boundary : block.end;
      }
    }
    return boundary;
  }

  /** Frames name an uninitialized object by the label of its allocation, which a hook displaces. */
  private static LabelNode relabel(MethodNode copy, AbstractInsnNode allocation) {
    LabelNode label = new LabelNode();
    for (AbstractInsnNode former = allocation.getPrevious();
        former != null && former.getOpcode() < 0;
        former = former.getPrevious()) {
      for (AbstractInsnNode insn : copy.instructions) {
        if (former instanceof LabelNode && insn instanceof FrameNode frame) {
          Collections.replaceAll(frame.local, former, label);
          Collections.replaceAll(frame.stack, former, label);
        }
      }
    }
    return label;
  }
}
