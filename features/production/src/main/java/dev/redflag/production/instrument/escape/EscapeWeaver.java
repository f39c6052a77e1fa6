package dev.redflag.production.instrument.escape;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.classfile.WovenClassWriter;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.SpareLocals;
import dev.redflag.instrument.flow.Uninitialized;
import dev.redflag.runtime.site.SiteName;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Weaves into a class what dynamic escape analysis needs: hooks before references go where other
 * threads may find them, hooks at chosen accesses, and the mark of local objects, a member of the
 * class that extends {@code Object} or is a record. No branch is woven, so that frames stay as they
 * are.
 *
 * <p>What is woven depends on the bytes and on whether the class has the member alone, so that
 * every retransformation comes to the same members.
 */
public final class EscapeWeaver {
  private static final int MEMBER =
      Opcodes.ACC_PRIVATE | Opcodes.ACC_TRANSIENT | Opcodes.ACC_SYNTHETIC;

  private final KeepingCalls calls;

  /** What is woven into one class. */
  public enum Kind {
    /** A class that is loaded for the first time, or that has the member already. */
    MARKED,
    /** A class that was loaded before, and can get no member. */
    UNMARKED,
    /** A hidden class: all of its methods may be called by the JDK. */
    HIDDEN,
    /** Any class of a run without escape analysis: its sites report only that they have run. */
    SITES_ONLY
  }

  /**
   * Accesses of a class to look at.
   *
   * @param numbers their numbers
   * @param isOfOneClass whether no other class of its name has accesses of these numbers
   * @param measuresHeat whether the accesses also report their objects, to find the contended sites
   */
  public record Chosen(Map<SiteName, Integer> numbers, boolean isOfOneClass, boolean measuresHeat) {
    /** Chooses accesses whose heat is not measured. */
    public Chosen(Map<SiteName, Integer> numbers, boolean isOfOneClass) {
      this(numbers, isOfOneClass, false);
    }

    /** None. */
    public static final Chosen NONE = new Chosen(Map.of(), true);
  }

  /**
   * A woven class.
   *
   * @param bytes its class file
   * @param sites how many of the chosen accesses were found in it
   * @param isNative whether it has methods in native code, which may keep and share what they get
   * @param barriers how many of its hooks should get {@link MarkSlots}
   */
  public record Woven(byte[] bytes, int sites, boolean isNative, int barriers) {}

  /**
   * @param isJdk whether a class of an internal name is the JDK's
   */
  public EscapeWeaver(Predicate<String> isJdk) {
    calls = new KeepingCalls(isJdk);
  }

  /**
   * Weaves a class.
   *
   * @param chosen the accesses to look at
   * @param counted where accesses are counted, the numbers by which, 0 for all others; else null
   * @throws IllegalArgumentException where the class file is of a version that is not known
   */
  public Woven weave(byte[] bytes, Kind kind, Chosen chosen, Map<SiteName, Integer> counted) {
    RecordedMethod.Reader reader = new RecordedMethod.Reader(bytes);
    WovenClassWriter writer = new WovenClassWriter(reader);
    Weaving weaving = new Weaving(reader, writer, kind, chosen, counted);
    reader.accept(weaving, 0);
    return new Woven(
        writer.toByteArray(), weaving.probes.sitesFound(), weaving.isNative, weaving.barrierCount);
  }

  private final class Weaving extends ClassVisitor {
    private final RecordedMethod.Reader reader;
    private final Kind kind;
    private final EscapeClass owner;
    private final SiteProbes probes;
    private boolean isNative;
    private int barrierCount;

    Weaving(
        RecordedMethod.Reader reader,
        WovenClassWriter writer,
        Kind kind,
        Chosen chosen,
        Map<SiteName, Integer> counted) {
      super(Opcodes.ASM9, writer);
      this.reader = reader;
      this.kind = kind;
      this.owner = new EscapeClass(reader.shape(), kind);
      this.probes = new SiteProbes(reader, owner, chosen, counted, kind != Kind.SITES_ONLY);
    }

    @Override
    public void visitSource(String source, String debug) {
      probes.setSourceFile(source);
      super.visitSource(source, debug);
    }

    @Override
    public FieldVisitor visitField(
        int access, String name, String descriptor, String signature, Object value) {
      owner.noteField(descriptor, calls);
      return super.visitField(access, name, descriptor, signature, value);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      isNative |= (access & Opcodes.ACC_NATIVE) != 0;
      MethodVisitor to = super.visitMethod(access, name, descriptor, signature, exceptions);
      if ((access & (Opcodes.ACC_NATIVE | Opcodes.ACC_ABSTRACT)) != 0
          || (kind == Kind.SITES_ONLY && !probes.concerns(name))) {
        return to;
      }
      return new RecordedMethod(reader, access, name, descriptor, signature, exceptions) {
        @Override
        public void visitEnd() {
          int firstSpare = maxLocals;
          Weaving.this.weave(this);
          SpareLocals.clear(this, firstSpare);
          barrierCount += MarkSlots.count(instructions);
          accept(to);
        }
      };
    }

    @Override
    public void visitEnd() {
      if (owner.marked) {
        super.visitField(MEMBER, EscapeClass.MARK, "Z", null, null).visitEnd();
      }
      super.visitEnd();
    }

    private void weave(RecordedMethod method) {
      AbstractInsnNode[] code = method.instructions.toArray();
      int[] indices = method.indices();
      Set<AbstractInsnNode> uses = Uninitialized.uses(method, owner.name);
      Set<AbstractInsnNode> uninitialized = uses == null ? Set.of() : uses;
      boolean isConstructor = method.name.equals("<init>");
      boolean fromJdk =
          kind == Kind.HIDDEN
              ? !isConstructor
              : calls.mayBeCalledByJdk(method.access, method.name, method.desc);
      Barriers barriers = new Barriers(owner, calls, method, fromJdk);
      MethodInsnNode other = isConstructor ? ConstructorWeaver.findDelegation(method) : null;
      Set<AbstractInsnNode> fresh =
          probes.hasChosenSites()
                  && other != null
                  && EscapeClass.isRoot(other.owner)
                  && !owner.hasFinalizer()
              ? FreshAccesses.ofThis(method, owner.name)
              : Set.of();
      // Other methods may publish a container unsafely, and the races on its contents are kept.
      Set<AbstractInsnNode> initializing =
          probes.hasChosenSites() && method.name.equals("<clinit>")
              ? FreshAccesses.ofContainers(method, owner.name)
              : Set.of();
      boolean escape = kind != Kind.SITES_ONLY;
      int line = -1;
      for (int i = 0; i < code.length; i++) {
        AbstractInsnNode insn = code[i];
        int opcode = insn.getOpcode();
        if (insn instanceof LineNumberNode number) {
          line = number.line;
        } else if (Instructions.isAccess(opcode)) {
          SiteProbes.Position at = new SiteProbes.Position(method, insn, line, indices[i]);
          probes.countAccess(at, Instructions.isWrite(opcode));
          if (!uninitialized.contains(insn)) {
            probes.probe(
                at,
                Instructions.isWrite(opcode),
                fresh.contains(insn) || initializing.contains(insn));
            if (opcode
                == Opcodes.AASTORE) { // Objects.hash reads each argument that is stored here.
              probes.probe(at, false, false);
            }
            if (escape) {
              barriers.weaveStore(insn);
            }
          }
        } else if (insn instanceof MethodInsnNode call) {
          probes.weaveCall(
              new SiteProbes.Position(method, insn, line, indices[i]), initializing.contains(insn));
          if (escape) {
            barriers.weaveCall(call);
          }
        } else if (insn instanceof InvokeDynamicInsnNode call) { // a method reference is a site
          probes.weaveCall(new SiteProbes.Position(method, insn, line, indices[i]), false);
          if (escape) {
            barriers.weaveDynamicCall(call);
          }
        } else if (opcode == Opcodes.ARETURN && escape) {
          barriers.weaveReturn(insn);
        }
      }
      if (isConstructor && escape) {
        new ConstructorWeaver(owner, calls).weave(method, other, uninitialized);
      }
      if (escape) {
        barriers.weaveEntry();
      }
    }
  }
}
