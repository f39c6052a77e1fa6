package dev.redflag.instrument.allocation;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Inserts the calls of {@code AllocationSiteHook} at allocation sites and in all constructors. It
 * adds only straight-line code, so frames stay valid.
 */
@NullMarked
public final class AllocationSiteWeaver {
  private static final String HOOK = "java/redflag/AllocationSiteHook";
  private static final String CONSTRUCTOR = "<init>";

  /** A longer method, such as a table's initializer, reports only its selected sites. */
  private static final int MAX_INSTRUCTIONS = 3_000;

  /** An allocation site: the text that names it in a setting, and the selectors that match it. */
  private record Site(String name, int selectors) {
    boolean isReported() {
      return !name.isEmpty();
    }
  }

  private static final Site UNREPORTED = new Site("", 0);

  /** Selects allocation sites. */
  public interface Selectors {
    /** Returns one bit for each selector that matches an allocation, or 0 if none does. */
    int at(String className, String method, int line);

    /** Returns the text that selects an allocation in a setting. */
    String nameOf(String className, String method, int line);
  }

  private final MethodCode code;
  private final Selectors selectors;

  /** The site of each {@code new} whose constructor call is still to come. */
  private final Deque<Site> unconstructed = new ArrayDeque<>();

  /** Whether this is a constructor whose local variable 0 still holds {@code this}. */
  private boolean holdsThis;

  private int line = -1;

  private AllocationSiteWeaver(MethodCode code, Selectors selectors) {
    this.code = code;
    this.selectors = selectors;
    this.holdsThis = code.method.name.equals(CONSTRUCTOR);
  }

  /** Requests the hooks of a class. */
  public static void weave(ReceivedClass received, Selectors selectors) {
    for (MethodCode code : received.methods(MethodHooks.Layer.INNER)) {
      new AllocationSiteWeaver(code, selectors).weave();
    }
  }

  private void weave() {
    for (AbstractInsnNode insn : code.original) {
      int opcode = insn.getOpcode();
      if (insn instanceof LineNumberNode number) {
        line = number.line;
      } else if (opcode >= Opcodes.ISTORE && opcode <= Opcodes.ASTORE) {
        holdsThis &= ((VarInsnNode) insn).var != 0;
      } else if (opcode == Opcodes.NEWARRAY || opcode == Opcodes.ANEWARRAY) {
        reportArray(insn, 1);
      } else if (insn instanceof MultiANewArrayInsnNode array) {
        reportArray(insn, array.dims);
      } else if (opcode == Opcodes.NEW) {
        // The fields of JDK objects are not grouped into units.
        unconstructed.push(((TypeInsnNode) insn).desc.startsWith("java/") ? UNREPORTED : site());
      } else if (insn instanceof MethodInsnNode call && call.name.equals(CONSTRUCTOR)) {
        reportConstructor(call);
      }
    }
  }

  private void reportConstructor(MethodInsnNode call) {
    Site site = unconstructed.poll();
    if (site != null && site.isReported()) {
      code.before(
          call,
          new LdcInsnNode(call.owner.replace('/', '.')),
          new LdcInsnNode(site.name),
          new LdcInsnNode(site.selectors),
          hook("constructing", "(Ljava/lang/String;Ljava/lang/String;I)V"));
    } else if (site == null && holdsThis && isOwnOrSuperclass(call.owner)) {
      code.after(
          call, new VarInsnNode(Opcodes.ALOAD, 0), hook("initialized", "(Ljava/lang/Object;)V"));
    }
  }

  private boolean isOwnOrSuperclass(String type) {
    return type.equals(code.owner.name) || type.equals(code.owner.superName);
  }

  private void reportArray(AbstractInsnNode allocation, int dimensions) {
    Site site = site();
    if (site.isReported()) {
      code.after(
          allocation,
          new InsnNode(Opcodes.DUP), // array array
          new LdcInsnNode(dimensions),
          new LdcInsnNode(site.name),
          new LdcInsnNode(site.selectors),
          hook("arrayCreated", "(Ljava/lang/Object;ILjava/lang/String;I)V")); // array
    }
  }

  private Site site() {
    int selected = selectors.at(code.className(), code.method.name, line);
    return (selected == 0 && code.original.length > MAX_INSTRUCTIONS)
        ? UNREPORTED
        : new Site(selectors.nameOf(code.className(), code.method.name, line), selected);
  }

  private static AbstractInsnNode hook(String name, String descriptor) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOK, name, descriptor, false);
  }
}
