package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Runs on a JDK whose {@code Unsafe} refuses static fields by name, as that of JDK 26 does. */
class StaticOffsetsIT {
  private static final String REFUSAL = "jdk/internal/misc/StaticRefusal";

  @TempDir Path directory;

  @Test
  void racesOnStaticFieldsAreReportedEvenIfTheirValueCannotBeRead() throws IOException {
    ForkedJvm jvm =
        ForkedJvm.of(Jdk.running())
            .option("--patch-module", "java.base=" + patchedBase())
            .classPath(programWithoutAClass());
    ModelRun run = ModelRun.of(jvm, directory, "Unreadable");

    run.provesOnly("readable", "programs.model.Unreadable$User.unreadable");
    assertThat(run.findings())
        .allSatisfy(
            finding ->
                assertThat(finding.accesses().get(0).value())
                    .isEqualTo(finding.variable().endsWith(".readable") ? "7" : null));
  }

  private Path programWithoutAClass() throws IOException {
    Path classes = directory.resolve("classes");
    for (String name :
        List.of(
            "programs/model/Unreadable",
            "programs/model/Unreadable$User",
            "programs/model/Scenario",
            "programs/model/Scenario$Body",
            "dev/redflag/invisible/Turn")) {
      write(classes, name, Files.readAllBytes(ModelRun.PROGRAMS.resolve(name + ".class")));
    }
    return classes;
  }

  private Path patchedBase() throws IOException {
    Path patch = directory.resolve("patch");
    ClassNode refusal = read(ModelRun.PROGRAMS.resolve("programs/model/StaticRefusal.class"));
    refusal.name = REFUSAL;
    write(patch, REFUSAL, bytes(refusal));

    ClassNode unsafe =
        read(
            FileSystems.getFileSystem(URI.create("jrt:/"))
                .getPath("/modules/java.base/jdk/internal/misc/Unsafe.class"));
    MethodNode byName =
        unsafe.methods.stream()
            .filter(method -> method.name.equals("objectFieldOffset"))
            .filter(method -> method.desc.startsWith("(Ljava/lang/Class;"))
            .findFirst()
            .orElseThrow();
    InsnList check = new InsnList();
    check.add(new VarInsnNode(Opcodes.ALOAD, 1));
    check.add(new VarInsnNode(Opcodes.ALOAD, 2));
    check.add(
        new MethodInsnNode(
            Opcodes.INVOKESTATIC, REFUSAL, "check", "(Ljava/lang/Class;Ljava/lang/String;)V"));
    byName.instructions.insert(check);
    write(patch, unsafe.name, bytes(unsafe));
    return patch;
  }

  private static ClassNode read(Path file) throws IOException {
    ClassNode node = new ClassNode();
    new ClassReader(Files.readAllBytes(file)).accept(node, 0);
    return node;
  }

  private static byte[] bytes(ClassNode node) {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    node.accept(writer);
    return writer.toByteArray();
  }

  private static void write(Path root, String internalName, byte[] bytes) throws IOException {
    Path file = root.resolve(internalName + ".class");
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }
}
