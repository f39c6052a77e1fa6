package dev.redflag.instrument.library;

import dev.redflag.instrument.classfile.WovenClassWriter;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.Operands;
import dev.redflag.instrument.flow.SpareLocals;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Makes each call of a {@code Vector} method in a Swing model an access to that vector.
 *
 * <p>The default models keep their contents in vectors, so they have no racing fields. They are
 * still not thread-safe, because each of their operations makes several calls. The vector's lock is
 * internal to the JDK, and no specification promises it.
 */
public final class VectorCallWeaver {
  private static final String VECTOR = "java/util/Vector";
  private static final List<String> WRITING_PREFIXES =
      List.of(
          "add", "insert", "remove", "set", "clear", "sort", "trim", "ensure", "retain", "replace");

  private final ClassNode code;
  private final ClassRecord record;
  private final Map<Site, Integer> sites = new HashMap<>();

  private VectorCallWeaver(ClassNode code, ClassRecord record) {
    this.code = code;
    this.record = record;
    for (int number : Sites.sitesOf(record)) {
      sites.put(Sites.site(number), number); // a retransformed class keeps its sites
    }
  }

  /** Adds the hooks to an instrumented class. Returns the same array if it calls no vector. */
  public static byte[] weave(ClassRecord record, byte[] bytes) {
    ClassNode code = new ClassNode();
    ClassReader reader = new ClassReader(bytes);
    reader.accept(code, 0);
    VectorCallWeaver weaver = new VectorCallWeaver(code, record);
    boolean changed = false;
    for (MethodNode method : code.methods) {
      changed |= weaver.weave(method);
    }
    if (!changed) {
      return bytes;
    }
    WovenClassWriter writer = new WovenClassWriter(reader);
    code.accept(writer);
    return writer.toByteArray();
  }

  private boolean weave(MethodNode method) {
    int size = method.instructions.size();
    int line = -1;
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      if (instruction instanceof LineNumberNode number) {
        line = number.line;
      } else if (instruction instanceof MethodInsnNode call
          && call.getOpcode() == Opcodes.INVOKEVIRTUAL
          && call.owner.equals(VECTOR)) {
        int site = register(method, line, call);
        if (site != 0) {
          method.instructions.insertBefore(call, hook(call, site, method.maxLocals));
        }
      }
    }
    SpareLocals.clear(method, method.maxLocals);
    return method.instructions.size() != size;
  }

  private int register(MethodNode method, int line, MethodInsnNode call) {
    Site site =
        new Site(
            record.name,
            method.name,
            code.sourceFile,
            line,
            -1,
            record,
            "java.util.Vector",
            call.name,
            call.desc,
            false);
    return sites.computeIfAbsent(site, Sites::register);
  }

  private static InsnList hook(MethodInsnNode call, int site, int firstFreeLocal) {
    boolean writes = WRITING_PREFIXES.stream().anyMatch(call.name::startsWith);
    String descriptor = "(Ljava/lang/Object;ZI)V";
    return Operands.below(
        Operands.aboveTarget(call),
        firstFreeLocal,
        new InsnNode(Opcodes.DUP), // vector vector
        new InsnNode(writes ? Opcodes.ICONST_1 : Opcodes.ICONST_0),
        new LdcInsnNode(site), // vector vector writes site
        new MethodInsnNode(
            Opcodes.INVOKESTATIC, Instructions.HOOK_CLASS, "modelVector", descriptor, false));
  }
}
