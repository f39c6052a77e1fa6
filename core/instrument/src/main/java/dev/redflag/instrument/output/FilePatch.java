package dev.redflag.instrument.output;

import dev.redflag.instrument.classfile.MethodPatch;
import dev.redflag.runtime.thread.Prefixes;
import java.io.File;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Reports to {@code JvmHook} each file that is about to be created, opened, moved or deleted. */
public final class FilePatch extends MethodPatch {
  /** The name under which a file is reported with its descriptor, which is or will be open. */
  public static final String DESCRIPTOR = "descriptor";

  /** The name under which the file or the URL of a native database is reported. */
  public static final String DATABASE = "database";

  private static final String FILE = "java/io/File";
  private static final String CHANNEL = "sun/nio/ch/FileChannelImpl";
  private static final String DIRECTORY = "sun/nio/fs/UnixSecureDirectoryStream";
  private static final String VIEWS = "sun/nio/fs/UnixFileAttributeViews$";

  /** {@code Files} and the channels only call these, and a program may call them directly. */
  private static final Prefixes OF_PROVIDER =
      Prefixes.of(
          "newByteChannel(",
          "newFileChannel(",
          "newAsynchronousFileChannel(",
          "move(",
          "copy(",
          "create");

  /** By class, the starts of the names and descriptors of the methods that all others call. */
  private static final Map<String, Prefixes> JDK =
      Map.of(
          FILE,
          Prefixes.of("delete", "renameTo(", "mkdir(", "createNewFile(", "createTempFile(", "set"),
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
          VIEWS + "Basic",
          Prefixes.of("setTimes("),
          VIEWS + "Posix",
          Prefixes.of("setMode(", "setOwners("),
          CHANNEL,
          Prefixes.of("truncate(", "open(Ljava/io/FileDescriptor;Ljava/lang/String;ZZ"));

  /** These open their files in native code. The first string of each method names the database. */
  private static final Map<String, Prefixes> DATABASES =
      Map.of(
          "org/sqlite/core/DB", Prefixes.of("open("),
          "org/duckdb/DuckDBConnection", Prefixes.of("newConnection("),
          "org/rocksdb/RocksDB", Prefixes.of("open(", "destroyDB("));

  private final String type;
  private final Prefixes methods;

  private FilePatch(String type, Prefixes methods) {
    this.type = type;
    this.methods = methods;
  }

  /** Returns the classes of this JDK that get the patch. */
  static List<String> jdkClasses() {
    String otherSystem = File.separatorChar == '/' ? "/Windows" : "/Unix";
    return JDK.keySet().stream().filter(name -> !name.contains(otherSystem)).toList();
  }

  /** Returns the patched class, or null if it needs no patch. */
  static byte @Nullable [] apply(String name, byte[] bytes) {
    Prefixes methods = JDK.getOrDefault(name, DATABASES.get(name));
    return methods == null ? null : new FilePatch(name, methods).applyTo(bytes);
  }

  @Override
  protected boolean selects(String name, String descriptor) {
    return methods.match(name + descriptor);
  }

  @Override
  protected boolean tryPatch(MethodNode method) {
    if ((method.access & (Opcodes.ACC_BRIDGE | Opcodes.ACC_NATIVE)) != 0) {
      return false;
    }
    if (type.equals(FILE) && method.name.startsWith("create")) {
      return tryPatchCreation(method);
    }
    MethodNode code = new MethodNode();
    GeneratorAdapter hook = new GeneratorAdapter(code, method.access, method.name, method.desc);
    List<Type> parameters = List.of(Type.getArgumentTypes(method.desc));
    if (DATABASES.containsKey(type)) {
      int name = parameters.indexOf(Type.getType(String.class));
      if (name < 0) {
        return false;
      }
      hook.push(DATABASE);
      hook.loadArg(name);
      hook.visitInsn(Opcodes.ACONST_NULL);

    } else if (type.equals(CHANNEL) && method.name.equals("open")) {
      hook.push(DESCRIPTOR);
      hook.loadArg(1);
      hook.loadArgArray();
    } else {
      loadFileAndDetail(hook, method.name, parameters);
    }
    callHook(hook);
    if (type.startsWith("java/io/") && method.name.equals("open")) {
      hook.push(DESCRIPTOR);
      hook.loadArg(0);
      hook.loadThis();
      callHook(hook);
    }
    method.instructions.insert(code.instructions);
    method.maxStack = Math.max(7, method.maxStack);
    return true;
  }

  /** Only the native call has the name of a temporary file. */
  private static boolean tryPatchCreation(MethodNode method) {
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof MethodInsnNode call && call.name.equals("createFileExclusively")) {
        MethodNode hook = new MethodNode();
        hook.visitInsn(Opcodes.DUP); // name, name
        hook.visitLdcInsn(method.name);
        hook.visitInsn(Opcodes.SWAP); // name, method, name
        hook.visitInsn(Opcodes.ACONST_NULL);
        callHook(hook);
        method.instructions.insertBefore(call, hook.instructions);
        method.maxStack += 3;
        return true;
      }
    }
    return false;
  }

  private void loadFileAndDetail(GeneratorAdapter hook, String method, List<Type> parameters) {
    int detail = (List.of(FILE, CHANNEL, DIRECTORY).contains(type) || isView()) ? 0 : 1;
    hook.push(method);
    if (detail == 0) {
      hook.loadThis();
    } else {
      hook.loadArg(0);
    }
    if (isView()) {
      hook.visitFieldInsn(Opcodes.GETFIELD, type, "file", "Lsun/nio/fs/UnixPath;");
    }
    if (type.equals(DIRECTORY)) {
      hook.loadArgArray();
    } else if (detail < parameters.size()) {
      hook.loadArg(detail);
      hook.valueOf(parameters.get(detail));
    } else {
      hook.visitInsn(Opcodes.ACONST_NULL);
    }
  }

  private boolean isView() {
    return type.startsWith(VIEWS);
  }

  private static void callHook(MethodVisitor hook) {
    hook.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        OutputPatch.HOOK,
        "onFile",
        "(Ljava/lang/String;Ljava/lang/Object;Ljava/lang/Object;)V",
        false);
  }
}
