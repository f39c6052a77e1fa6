package dev.redflag.explore.instrument;

import static dev.redflag.explore.instrument.ExploreHooks.OBJECT;

import dev.redflag.instrument.pipeline.MethodCode;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Makes the iteration order of hash tables the same in every JVM. */
final class HashOrders {
  /** The JDK classes that hash the program's objects, or that iterate in a random order. */
  private static final Set<String> JDK_CLASSES =
      Set.of(
          "java/lang/Enum",
          "java/util/Objects",
          "java/util/HashMap",
          "java/util/Hashtable",
          "java/util/WeakHashMap",
          "java/util/IdentityHashMap",
          "java/util/concurrent/ConcurrentHashMap",
          "java/util/ImmutableCollections$Set12$1",
          "java/util/ImmutableCollections$SetN$SetNIterator",
          "java/util/ImmutableCollections$MapN$MapNIterator");

  private HashOrders() {}

  static boolean concernsJdk(String name) {
    return JDK_CLASSES.contains(name);
  }

  static void weave(MethodCode code) {
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof MethodInsnNode call && hashes(call)) {
        code.before(
            call, new InsnNode(Opcodes.DUP), ExploreHooks.call("hashing", "(" + OBJECT + ")V"));
      } else if (readsCachedHash(insn)) {
        code.after(insn, new InsnNode(Opcodes.POP), new InsnNode(Opcodes.ICONST_0));
      } else if (insn instanceof FieldInsnNode field
          && field.owner.equals("java/util/ImmutableCollections")) {
        if (field.name.equals("SALT32L")) {
          code.after(field, new InsnNode(Opcodes.POP2), new InsnNode(Opcodes.LCONST_0));
        } else if (field.name.equals("REVERSE")) {
          code.after(field, new InsnNode(Opcodes.POP), new InsnNode(Opcodes.ICONST_0));
        }
      }
    }
  }

  /** Since JDK 21, an enum constant caches its code, which would hide that of a later schedule. */
  private static boolean readsCachedHash(AbstractInsnNode insn) {
    return insn instanceof FieldInsnNode field
        && field.getOpcode() == Opcodes.GETFIELD
        && field.owner.equals("java/lang/Enum")
        && field.name.equals("hash");
  }

  private static boolean hashes(MethodInsnNode call) {
    return (call.name.equals("hashCode")
            && call.desc.equals("()I")
            && call.owner.equals("java/lang/Object"))
        || (call.name.equals("identityHashCode") && call.owner.equals("java/lang/System"));
  }
}
