package dev.redflag.deep.agent;

import dev.redflag.instrument.classfile.MethodPatch;
import dev.redflag.runtime.thread.Prefixes;
import java.io.File;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.MethodNode;

/** Reports to {@code JvmHook} each file that the JDK is about to open, move or delete. */
final class FilePatch extends MethodPatch {
  private static final String FILE = "java/io/File";
  private static final String CHANNEL = "sun/nio/ch/FileChannelImpl";
  private static final String DIRECTORY = "sun/nio/fs/UnixSecureDirectoryStream";

  /** {@code Files} and the channels only call these, and a program may call them directly. */
  private static final Prefixes OF_PROVIDER =
      Prefixes.of(
          "newByteChannel(", "newFileChannel(", "newAsynchronousFileChannel(", "move(", "copy(");

  /** By class, the starts of the names and descriptors of the methods that all others call. */
  private static final Map<String, Prefixes> METHODS =
      Map.of(
          FILE,
          Prefixes.of("delete(", "deleteOnExit(", "renameTo("),
          "java/io/FileOutputStream",
          Prefixes.of("open("),
          "java/io/RandomAccessFile",
          Prefixes.of("open("),
          "sun/nio/fs/AbstractFileSystemProvider",
          Prefixes.of("delete"),
          "sun/nio/fs/UnixFileSystemProvider",
          OF_PROVIDER,
          "sun/nio/fs/WindowsFileSystemProvider",
          OF_PROVIDER,
          DIRECTORY,
          Prefixes.of("deleteFile(", "deleteDirectory(", "move(", "newByteChannel("),
          CHANNEL,
          Prefixes.of("truncate("));

  private final String type;
  private final Prefixes methods;

  private FilePatch(String type, Prefixes methods) {
    this.type = type;
    this.methods = methods;
  }

  static void install(Instrumentation instrumentation)
      throws ClassNotFoundException, UnmodifiableClassException {
    List<Class<?>> classes = new ArrayList<>();
    String otherSystem = File.separatorChar == '/' ? "/Windows" : "/Unix";
    for (String name : METHODS.keySet()) {
      if (!name.contains(otherSystem)) {
        classes.add(Class.forName(name.replace('/', '.'), false, null));
      }
    }
    instrumentation.addTransformer(new Transformer(), true);
    instrumentation.retransformClasses(classes.toArray(new Class<?>[0]));
  }

  private static final class Transformer implements ClassFileTransformer {
    @Override
    public byte @Nullable [] transform(
        @Nullable ClassLoader loader,
        @Nullable String name,
        @Nullable Class<?> redefined,
        @Nullable ProtectionDomain domain,
        byte[] bytes) {
      Prefixes methods = name == null ? null : METHODS.get(name);
      return (name == null || methods == null) ? null : new FilePatch(name, methods).applyTo(bytes);
    }
  }

  @Override
  protected boolean selects(String name, String descriptor) {
    return methods.match(name + descriptor);
  }

  @Override
  protected boolean tryPatch(MethodNode method) {
    if ((method.access & Opcodes.ACC_BRIDGE) != 0) {
      return false;
    }
    MethodNode code = new MethodNode();
    GeneratorAdapter hook = new GeneratorAdapter(code, method.access, method.name, method.desc);
    Type[] parameters = Type.getArgumentTypes(method.desc);
    int detail = List.of(FILE, CHANNEL, DIRECTORY).contains(type) ? 0 : 1;
    hook.push(method.name);
    if (detail == 0) {
      hook.loadThis();
    } else {
      hook.loadArg(0);
    }
    if (type.equals(DIRECTORY)) {
      hook.loadArgArray();
    } else if (detail < parameters.length) {
      hook.loadArg(detail);
      hook.valueOf(parameters[detail]);
    } else {
      hook.visitInsn(Opcodes.ACONST_NULL);
    }
    hook.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        OutputPatch.HOOK,
        "onFile",
        "(Ljava/lang/String;Ljava/lang/Object;Ljava/lang/Object;)V",
        false);
    method.instructions.insert(code.instructions);
    method.maxStack = Math.max(6, method.maxStack);
    return true;
  }
}
