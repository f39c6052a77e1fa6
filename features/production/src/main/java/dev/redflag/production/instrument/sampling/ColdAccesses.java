package dev.redflag.production.instrument.sampling;

import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.optimize.LocalObjects;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;

/**
 * Chooses the accesses that get a hook when their class loads: those to fields that can change, the
 * calls on and with JDK collections, and the array accesses of {@linkplain EndlessLoops endless
 * loops}. The choice depends on the class file alone, so it can be cached.
 */
@NullMarked
final class ColdAccesses {

  /** HotSpot never compiles a method with more bytes than this. */
  private static final int HUGE_METHOD = 8_000;

  /** The size of a large hook, with the instructions that set its operands aside. */
  private static final int HOOK_BYTES = 32;

  /** An access, and whether it lies in an endless loop. */
  record Choice(AccessSite access, boolean endless) {}

  private final SiteWeaver weaver;
  private final String className;

  /** The fields of the class that cannot race after their object is constructed. */
  private final Set<String> stable = new HashSet<>();

  private ColdAccesses(SiteWeaver weaver) {
    this.weaver = weaver;
    this.className = weaver.reader().getClassName();
  }

  static List<Choice> in(SiteWeaver weaver) {
    ColdAccesses chooser = new ColdAccesses(weaver);
    chooser.findStableFields();
    List<Choice> chosen = new ArrayList<>();
    for (RecordedMethod method : weaver.methods()) {
      if (!method.name.equals("<clinit>")) {
        chooser.choose(method, chosen);
      }
    }
    return chosen;
  }

  private void findStableFields() {
    Set<String> written = new HashSet<>();
    for (RecordedMethod method : weaver.methods()) {
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof FieldInsnNode field
            && Instructions.isWrite(field.getOpcode())
            && !initializes(method, field)) {
          written.add(field.name);
        }
      }
    }
    for (ClassShape.Member field : weaver.reader().shape().fields) {
      boolean isPrivate = (field.access() & Opcodes.ACC_PRIVATE) != 0 && !weaver.hasNestmates();
      if ((field.access() & (Opcodes.ACC_FINAL | Opcodes.ACC_VOLATILE | Opcodes.ACC_SYNTHETIC)) != 0
          || (isPrivate && !written.contains(field.name()))) {
        stable.add(field.name());
      }
    }
  }

  private boolean initializes(RecordedMethod method, FieldInsnNode field) {
    return field.owner.equals(className)
        && (method.name.equals("<clinit>")
            || (method.name.equals("<init>") && field.getOpcode() == Opcodes.PUTFIELD));
  }

  private void choose(RecordedMethod method, List<Choice> chosen) {
    Set<AbstractInsnNode> endless = EndlessLoops.instructionsIn(method);
    Set<AbstractInsnNode> local =
        endless.isEmpty() ? Set.of() : LocalObjects.accesses(method, className);
    Set<AbstractInsnNode> wanted = new LinkedHashSet<>();
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof FieldInsnNode field
          ? mayChange(field) && !initializes(method, field)
          : Instructions.isAccess(insn.getOpcode())
              ? !endless.isEmpty() && endless.contains(insn) && !local.contains(insn)
              : ObjectCalls.mayAccessCollection(insn)) {
        wanted.add(insn);
      }
    }
    if (wanted.isEmpty() || size(method) + HOOK_BYTES * wanted.size() > HUGE_METHOD) {
      return;
    }
    int next = weaver.accesses().size();
    weaver.find(method, wanted::contains, local);
    for (AbstractInsnNode insn : wanted) {
      AccessSite access = weaver.accesses().get(next++);
      if (access.bar() == null) {
        chosen.add(new Choice(access, endless.contains(insn)));
      }
    }
  }

  private static int size(RecordedMethod method) {
    int size = 0;
    for (int index : method.indices()) {
      size = Math.max(size, index);
    }
    return size;
  }

  /** The modifiers of another class's field are unknown, so its name must show a constant. */
  private boolean mayChange(FieldInsnNode field) {
    if (field.owner.equals(className)) {
      return !stable.contains(field.name);
    }
    char first = field.name.charAt(0);
    return field.getOpcode() != Opcodes.GETSTATIC
        || !(field.owner.startsWith("java/") || first == '$' || Character.isUpperCase(first));
  }
}
