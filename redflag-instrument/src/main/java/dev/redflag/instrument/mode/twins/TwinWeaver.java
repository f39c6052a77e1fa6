package dev.redflag.instrument.mode.twins;

import dev.redflag.instrument.classfile.WovenClassWriter;
import dev.redflag.instrument.sharing.SharedByDesign;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Adds the hooks of twins to a class. It runs before the detector's pass, so that no thread waits
 * between an access and its check. It adds no branch, so the stack map frames stay valid.
 */
public final class TwinWeaver {
  private TwinWeaver() {}

  /** What a class is to the tests. */
  public enum Role {
    MAIN,
    TEST,
    LIBRARY
  }

  /** Returns true if a class of a library needs hooks. */
  public static boolean concernsLibrary(String className) {
    return LibraryHooks.concerns(className);
  }

  /** Returns true if a class names a type or an annotation of a test framework. */
  public static boolean usesTestFramework(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    return text.contains("org/junit/")
        || text.contains("junit/framework/")
        || text.contains("org/testng/");
  }

  /**
   * Returns the instrumented class.
   *
   * @param meets whether threads wait for each other before writes and calls
   * @param setters receives {@code Class.method} for each method that only stores its arguments or
   *     constants
   */
  public static byte[] weave(
      byte[] bytes, Role role, boolean meets, SharedByDesign types, Set<String> setters) {
    ClassReader reader = new ClassReader(bytes);
    WovenClassWriter writer = new WovenClassWriter(reader);
    String owner = reader.getClassName();
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access,
              String name,
              String descriptor,
              @Nullable String signature,
              String @Nullable [] exceptions) {
            MethodVisitor out = super.visitMethod(access, name, descriptor, signature, exceptions);
            if (name.equals("<clinit>")
                || name.startsWith("$")
                || (access & Opcodes.ACC_BRIDGE) != 0) {
              return out;
            }
            HookCalls hooks = new HookCalls(out, owner + name + descriptor);
            if (role == Role.LIBRARY) {
              return new LibraryHooks(out, hooks, owner, access, name);
            }
            MethodVisitor next = meets ? new MeetingSites(out, hooks, owner, name, role) : out;
            return role == Role.TEST
                ? new TestCodeHooks(next, hooks, owner, access, name, descriptor, types)
                : new MainCodeHooks(
                    next, hooks, access, owner.replace('/', '.') + '.' + name, types, setters);
          }
        },
        role == Role.TEST ? ClassReader.EXPAND_FRAMES : 0);
    return writer.toByteArray();
  }
}
