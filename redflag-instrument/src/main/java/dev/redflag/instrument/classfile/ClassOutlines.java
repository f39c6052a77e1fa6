package dev.redflag.instrument.classfile;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Reads and remembers what classes declare, without their code. Safe for use by several threads.
 */
@NullMarked
public final class ClassOutlines {
  /**
   * The declarations of one class.
   *
   * @param supertypes the superclass, and then the interfaces; empty if the class cannot be read
   * @param members the access flags of fields and methods, by name and descriptor
   * @param hasInstanceCode whether it declares a method that is neither abstract nor static
   */
  public record Outline(
      int access,
      List<String> supertypes,
      List<AnnotationNode> annotations,
      Map<String, Integer> members,
      boolean hasInstanceCode) {
    public boolean isInterface() {
      return (access & Opcodes.ACC_INTERFACE) != 0;
    }

    public boolean hasInitializer() {
      return members.containsKey("<clinit>()V");
    }
  }

  private static final Outline MISSING = new Outline(0, List.of(), List.of(), Map.of(), false);
  private static final int FLAGS = ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG;

  private final ClassFiles files;
  private final Map<String, Outline> known = Collections.synchronizedMap(new HashMap<>());

  public ClassOutlines(ClassFiles files) {
    this.files = files;
  }

  /** Returns the outline of a class, given its internal name. */
  public Outline of(String name) {
    Outline outline = known.get(name);
    if (outline == null) {
      ClassNode type =
          (name.startsWith("[") || name.equals("java/lang/Object"))
              ? null
              : files.parse(name, FLAGS);
      outline = type == null ? MISSING : outlineOf(type);
      known.put(name, outline);
    }
    return outline;
  }

  /** Returns the outline of a class, but that of a missing one for the packages {@code java.*}. */
  public Outline outsideJdk(String name) {
    return name.startsWith("java/") ? MISSING : of(name);
  }

  /** Adds a class that the caller has read, and whose file the source may not have. */
  public void add(ClassNode type) {
    known.put(type.name, outlineOf(type));
  }

  /** Adds a class file that the caller has read. */
  public void add(ClassReader file) {
    ClassNode type = new ClassNode();
    file.accept(type, FLAGS);
    add(type);
  }

  private static Outline outlineOf(ClassNode type) {
    List<String> supertypes = new ArrayList<>(type.interfaces);
    if (type.superName != null) {
      supertypes.add(0, type.superName);
    }
    List<AnnotationNode> annotations =
        new ArrayList<>(Objects.requireNonNullElse(type.visibleAnnotations, List.of()));
    annotations.addAll(Objects.requireNonNullElse(type.invisibleAnnotations, List.of()));
    Map<String, Integer> members = new HashMap<>();
    for (FieldNode field : type.fields) {
      members.put(field.name + field.desc, field.access);
    }
    boolean hasInstanceCode = false;
    for (MethodNode method : type.methods) {
      hasInstanceCode |= (method.access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_STATIC)) == 0;
      members.put(method.name + method.desc, method.access);
    }
    return new Outline(type.access, supertypes, annotations, members, hasInstanceCode);
  }
}
