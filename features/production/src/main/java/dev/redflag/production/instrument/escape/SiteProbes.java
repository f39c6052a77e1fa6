package dev.redflag.production.instrument.escape;

import static dev.redflag.production.instrument.escape.EscapeHooks.hook;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.flow.Operands;
import dev.redflag.runtime.site.SiteName;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Inserts the hooks that report whether the chosen sites of a class access shared objects. */
@NullMarked
final class SiteProbes {
  /** An original instruction and its position. */
  record Position(MethodNode method, AbstractInsnNode insn, int line, int index) {}

  private final boolean escape;
  private final Set<String> methods = new HashSet<>();
  private final EscapeClass owner;
  private final EscapeWeaver.Chosen chosen;
  private final @Nullable Map<SiteName, Integer> counted;

  /** The {@linkplain #lineKey lines} on which several overloads of a method have code. */
  private final Set<String> ambiguousLines;

  private @Nullable String sourceFile;
  private int sitesFound;

  SiteProbes(
      RecordedMethod.Reader reader,
      EscapeClass owner,
      EscapeWeaver.Chosen chosen,
      @Nullable Map<SiteName, Integer> counted,
      boolean escape) {
    this.escape = escape;
    for (SiteName site : chosen.numbers().keySet()) {
      methods.add(site.method());
    }
    this.owner = owner;
    this.chosen = chosen;
    this.counted = counted;
    this.ambiguousLines = (escape && hasChosenSites()) ? findAmbiguousLines(reader) : Set.of();
  }

  void setSourceFile(@Nullable String file) {
    sourceFile = file;
  }

  /** Returns true if methods of this name may need a hook. */
  boolean concerns(String method) {
    return counted != null || methods.contains(method);
  }

  boolean hasChosenSites() {
    return !chosen.numbers().isEmpty();
  }

  /** Returns how many chosen sites have been found so far. */
  int sitesFound() {
    return sitesFound;
  }

  /** Counts the executions of a field or array access, if counting is enabled. */
  void countAccess(Position at, boolean write) {
    count(at, write, 0);
  }

  /** Instruments a call or method reference, which can be both a read site and a write site. */
  void weaveCall(Position at, boolean neverShared) {
    count(at, false, null);
    count(at, true, null);
    probe(at, false, neverShared);
    probe(at, true, neverShared);
  }

  /** Counts a site under its own number, or else under {@code fallback} if there is one. */
  private void count(Position at, boolean write, @Nullable Integer fallback) {
    Integer number = counted == null ? null : counted.getOrDefault(nameOf(at, write), fallback);
    if (number != null) {
      InsnList code = new InsnList();
      code.add(new LdcInsnNode(number));
      code.add(hook("counted", "(I)V"));
      at.method.instructions.insertBefore(at.insn, code);
    }
  }

  /**
   * Instruments a site if it is chosen.
   *
   * @param neverShared whether the object is certain to be local, so that no hook is needed
   */
  void probe(Position at, boolean write, boolean neverShared) {
    Integer number = hasChosenSites() ? chosen.numbers().get(nameOf(at, write)) : null;
    if (number == null) {
      return;
    }
    sitesFound++;
    if (neverShared) {
      return;
    }
    if (chosen.measuresHeat()) {
      probeHeat(at, number);
    }
    int opcode = at.insn.getOpcode();
    if (!escape || (opcode != Opcodes.GETFIELD && opcode != Opcodes.PUTFIELD)) {
      InsnList code = new InsnList();
      code.add(new LdcInsnNode(number));
      code.add(hook("reached", "(I)V"));
      at.method.instructions.insertBefore(at.insn, code);
      return;
    }
    FieldInsnNode access = (FieldInsnNode) at.insn;
    if (owner.isMarkSufficient() && access.owner.equals(owner.name)) {
      probeMark(at.method, access, number);
    } else {
      probeObject(at, number);
    }
  }

  private void probeObject(Position at, int number) {
    // An access in an overload may have the same number, but an object of another class.
    boolean oneClass =
        chosen.isOfOneClass() && !ambiguousLines.contains(lineKey(at.method.name, at.line));
    passObject(at, oneClass ? "look" : "access", number, new InsnNode(Opcodes.DUP));
  }

  /** Reports which object a site accesses. A call without a receiver gets no hook. */
  private static void probeHeat(Position at, int number) {
    int opcode = at.insn.getOpcode();
    boolean hasReceiver =
        at.insn instanceof MethodInsnNode call
            && opcode != Opcodes.INVOKESTATIC
            && !call.name.equals("<init>");
    if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC) {
      passObject(at, "touched", number, new InsnNode(Opcodes.ACONST_NULL));
    } else if (Elements.isAccess(opcode)) { // array index -> array index array
      passObject(at, "touched", number, new InsnNode(Opcodes.DUP2), new InsnNode(Opcodes.POP));
    } else if (hasReceiver || at.insn instanceof FieldInsnNode) {
      passObject(at, "touched", number, new InsnNode(Opcodes.DUP));
    }
  }

  /** Calls a hook before an instruction, with the object that {@code push} puts on the stack. */
  private static void passObject(Position at, String hook, int number, AbstractInsnNode... push) {
    AbstractInsnNode[] code = Arrays.copyOf(push, push.length + 2);
    code[push.length] = new LdcInsnNode(number);
    code[push.length + 1] = hook(hook, "(Ljava/lang/Object;I)V");
    at.method.instructions.insertBefore(
        at.insn, Operands.below(Operands.aboveTarget(at.insn), at.method.maxLocals, code));
  }

  /** Reads the mark after the access, so that a null reference fails with its original message. */
  private void probeMark(MethodNode method, FieldInsnNode access, int number) {
    Type type = Type.getType(access.desc);
    InsnList before = // base base [value]
        Operands.below(Operands.aboveTarget(access), method.maxLocals, new InsnNode(Opcodes.DUP));
    InsnList after = new InsnList();
    if (access.getOpcode() == Opcodes.GETFIELD && type.getSize() == 1) { // base value
      after.add(new InsnNode(Opcodes.SWAP)); // value base
    } else if (access.getOpcode() == Opcodes.GETFIELD) {
      after.add(new InsnNode(Opcodes.DUP2_X1)); // value base value
      after.add(new InsnNode(Opcodes.POP2)); // value base
    }
    after.add(new FieldInsnNode(Opcodes.GETFIELD, owner.name, EscapeClass.MARK, "Z"));
    after.add(new LdcInsnNode(number));
    after.add(hook("met", "(ZI)V"));
    method.instructions.insertBefore(access, before);
    method.instructions.insert(access, after);
  }

  private SiteName nameOf(Position at, boolean write) {
    return new SiteName(
        owner.name.replace('/', '.'),
        at.method.name,
        sourceFile,
        at.line,
        SiteName.Kind.of(write),
        at.index);
  }

  private static String lineKey(String method, int line) {
    return method + ':' + line;
  }

  /** A site name omits parameter types, so accesses in overloads on one line may share a name. */
  private Set<String> findAmbiguousLines(RecordedMethod.Reader reader) {
    Set<String> all = new HashSet<>();
    Set<String> ambiguous = new HashSet<>();
    for (MethodNode method : reader.decode(methods, ClassReader.SKIP_FRAMES).methods) {
      Set<String> own = new HashSet<>();
      own.add(lineKey(method.name, -1)); // for code that has no line number
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof LineNumberNode number) {
          own.add(lineKey(method.name, number.line));
        }
      }
      for (String key : own) {
        if (!all.add(key)) {
          ambiguous.add(key);
        }
      }
    }
    return ambiguous;
  }
}
