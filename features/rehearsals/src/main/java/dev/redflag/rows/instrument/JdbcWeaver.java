package dev.redflag.rows.instrument;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.runtime.thread.Prefixes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Lets the agent take over the methods that open a connection, control a transaction or execute a
 * statement. No object is wrapped, so outside a rehearsal the program has the driver's own classes.
 */
public final class JdbcWeaver {
  private static final Map<String, Prefixes> METHODS =
      Map.of(
          "java/sql/Driver",
          Prefixes.of("connect("),
          "javax/sql/DataSource",
          Prefixes.of("getConnection("),
          "javax/sql/XADataSource",
          Prefixes.of("getXAConnection("),
          "java/sql/Statement",
          Prefixes.of(
              "execute(",
              "executeQuery(",
              "executeUpdate(",
              "executeLarge",
              "executeBatch(",
              "addBatch("),
          "java/sql/Connection",
          Prefixes.of(
              "createStatement(",
              "prepareStatement(",
              "prepareCall(",
              "commit(",
              "rollback(",
              "close(",
              "abort(",
              "setAutoCommit(",
              "getAutoCommit(",
              "setSavepoint(",
              "releaseSavepoint(",
              "setTransactionIsolation(",
              "getTransactionIsolation(",
              "setReadOnly(",
              "setSchema(",
              "setCatalog(",
              "unwrap("),
          // PostgreSQL's driver writes through these classes without a statement.
          "org/postgresql/copy/CopyManager",
          Prefixes.of("copyIn(", "copyDual("),
          "org/postgresql/largeobject/LargeObjectManager",
          Prefixes.of("create", "delete(", "unlink("),
          "org/postgresql/largeobject/LargeObject",
          Prefixes.of("write(", "truncate"));

  private static final Pattern JTA_TYPE =
      Pattern.compile("(javax|jakarta)/transaction/(TransactionManager|(User)?Transaction)");
  private static final Prefixes JTA_METHODS = Prefixes.of("begin()", "enlistResource(");

  /** By class, the interfaces of JDBC that it implements. */
  private final Map<String, Set<String>> interfaces = new ConcurrentHashMap<>();

  /**
   * Returns false for a class that needs no hooks. That includes the data sources that choose
   * another one, or return the connection of the current transaction.
   */
  public static boolean mayConcern(String className, byte[] classFile) {
    if (className.startsWith("org.springframework.") || className.contains("Routing")) {
      return false;
    }
    String text = new String(classFile, StandardCharsets.ISO_8859_1);
    return text.contains("java/sql/")
        || text.contains("javax/transaction/")
        || text.contains("jakarta/transaction/");
  }

  /** Returns true if a class implements one of the interfaces whose methods get hooks. */
  public boolean concerns(ClassReader file, ClassFiles files, boolean isLibrary) {
    Set<String> found = interfacesOf(file, files);
    return !found.isEmpty()
        && (isLibrary || found.stream().noneMatch(type -> type.endsWith("DataSource")));
  }

  /** Requests the hooks of a class. */
  public void weave(ReceivedClass received, ClassFiles files) {
    for (String type : interfacesOf(received.reader, files)) {
      Prefixes signatures = METHODS.getOrDefault(type, JTA_METHODS);
      for (MethodCode code : received.methods(MethodHooks.Layer.INNER)) {
        String signature = code.method.name.concat(code.method.desc);
        if ((code.method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC)) == Opcodes.ACC_PUBLIC
            && signatures.match(signature)) {
          code.atEntry(interception(code.method, signature));
        }
      }
    }
  }

  private Set<String> interfacesOf(ClassReader file, ClassFiles files) {
    Set<String> found = new TreeSet<>();
    if (METHODS.containsKey(file.getClassName())) {
      found.add(file.getClassName());
    }
    for (String type : file.getInterfaces()) {
      found.addAll(interfacesOf(type, files));
    }
    if (file.getSuperName() != null) {
      found.addAll(interfacesOf(file.getSuperName(), files));
    }
    return found;
  }

  private Set<String> interfacesOf(String type, ClassFiles files) {
    if (type.equals("java/sql/PreparedStatement") || type.equals("java/sql/CallableStatement")) {
      return Set.of("java/sql/Statement");
    } else if (JTA_TYPE.matcher(type).matches()) {
      return Set.of(type);
    } else if (type.startsWith("java/") || type.startsWith("javax/sql/")) {
      return METHODS.containsKey(type) ? Set.of(type) : Set.of();
    }
    Set<String> known = interfaces.get(type);
    if (known == null) {
      try {
        byte[] bytes = files.read(type + ".class");
        known = bytes == null ? Set.of() : interfacesOf(new ClassReader(bytes), files);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      interfaces.put(type, known);
    }
    return known;
  }

  private static AbstractInsnNode[] interception(MethodNode method, String signature) {
    MethodNode out = new MethodNode();
    GeneratorAdapter code = new GeneratorAdapter(out, method.access, method.name, method.desc);
    Label proceed = new Label();
    code.loadThis();
    code.push(signature);
    code.loadArgArray();
    out.visitMethodInsn(
        Opcodes.INVOKESTATIC,
        ServiceCallWeaver.HOOK,
        "intercept",
        "(Ljava/lang/Object;Ljava/lang/String;[Ljava/lang/Object;)Ljava/lang/Object;",
        false);
    code.dup();
    out.visitFieldInsn(Opcodes.GETSTATIC, ServiceCallWeaver.HOOK, "PROCEED", "Ljava/lang/Object;");
    out.visitJumpInsn(Opcodes.IF_ACMPEQ, proceed); // result, result, PROCEED
    code.unbox(code.getReturnType());
    code.returnValue();
    code.mark(proceed);
    out.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {"java/lang/Object"});
    code.pop();
    return out.instructions.toArray();
  }
}
