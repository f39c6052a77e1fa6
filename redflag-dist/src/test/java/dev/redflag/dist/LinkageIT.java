package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The archive is compiled against the class library of the build's JDK, and must link on older
 * ones. Each JDK field and method that it uses must exist in the JDK that runs this test.
 */
@Tag("oldest")
class LinkageIT {
  private static final Set<String> SIGNATURE_POLYMORPHIC =
      Set.of("java/lang/invoke/MethodHandle", "java/lang/invoke/VarHandle");

  private final Map<String, ClassNode> jdkClasses = new HashMap<>();

  @Test
  void theArchiveUsesOnlyWhatThisJdkHas() throws IOException {
    Set<String> missing = new TreeSet<>();
    List<ClassNode> classes = shippedClasses();
    for (ClassNode c : classes) {
      assertThat(c.version).as(c.name).isLessThanOrEqualTo(Opcodes.V17);
      for (MethodNode method : c.methods) {
        for (AbstractInsnNode instruction : method.instructions) {
          for (Member member : usedBy(instruction)) {
            if (isMissing(member)) {
              missing.add(c.name + " uses " + member);
            }
          }
        }
      }
    }

    assertThat(classes).hasSizeGreaterThan(1000);
    assertThat(missing).isEmpty();
  }

  @Test
  void aMemberIsMissingUnlessItsClassDeclaresOrInheritsIt() {
    String getFirst = "()Ljava/lang/Object;";
    assertThat(isMissing(new Member("java/util/List", "getFirst", getFirst)))
        .isEqualTo(Runtime.version().feature() < 21);
    assertThat(isMissing(new Member("java/util/Set", "getFirst", getFirst))).isTrue();
    assertThat(isMissing(new Member("java/util/NoSuchClass", "size", "()I"))).isTrue();
    assertThat(isMissing(new Member("java/util/Stack", "size", "()I"))).isFalse();
  }

  private record Member(String owner, String name, String descriptor) {}

  private static List<Member> usedBy(AbstractInsnNode instruction) {
    List<Member> used = new ArrayList<>();
    if (instruction instanceof MethodInsnNode call) {
      used.add(new Member(call.owner, call.name, call.desc));
    } else if (instruction instanceof FieldInsnNode access) {
      used.add(new Member(access.owner, access.name, access.desc));
    } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
      for (Object argument : dynamic.bsmArgs) {
        if (argument instanceof Handle handle) {
          used.add(new Member(handle.getOwner(), handle.getName(), handle.getDesc()));
        }
      }
    }
    return used;
  }

  private boolean isMissing(Member member) {
    return member.owner().matches("(java(?!/redflag/)|jdk|sun|com/sun)/.*")
        && !SIGNATURE_POLYMORPHIC.contains(member.owner())
        && !has(member.owner(), member);
  }

  private boolean has(String className, Member member) {
    ClassNode c = jdkClasses.computeIfAbsent(className, LinkageIT::readJdkClass);
    if (c == null) {
      return false;
    }
    String wanted = member.name() + member.descriptor();
    return c.methods.stream().anyMatch(method -> wanted.equals(method.name + method.desc))
        || c.fields.stream().anyMatch(field -> wanted.equals(field.name + field.desc))
        || Stream.concat(Stream.ofNullable(c.superName), c.interfaces.stream())
            .anyMatch(parent -> has(parent, member));
  }

  private static ClassNode readJdkClass(String name) {
    try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
      return in == null ? null : parse(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns Redflag's own classes in all jars of the archive. */
  private static List<ClassNode> shippedClasses() throws IOException {
    List<ClassNode> classes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Distribution.HOME)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".jar")).toList()) {
        try (ZipFile jar = new ZipFile(file.toFile())) {
          for (ZipEntry entry : Collections.list(jar.entries())) {
            if (entry.getName().matches("(.*/)?(dev|java)/redflag/(?!shaded/).*\\.class(data)?")) {
              classes.add(parse(jar.getInputStream(entry)));
            }
          }
        }
      }
    }
    return classes;
  }

  private static ClassNode parse(InputStream in) throws IOException {
    ClassNode c = new ClassNode();
    new ClassReader(in).accept(c, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return c;
  }
}
