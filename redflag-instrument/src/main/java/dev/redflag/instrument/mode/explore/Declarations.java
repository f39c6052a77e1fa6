package dev.redflag.instrument.mode.explore;

import dev.redflag.runtime.mode.explore.schedule.Initializers;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Resolves fields and methods from the class files that a loader can find, without loading a class.
 * The points of a class therefore do not depend on which other classes are loaded.
 */
public final class Declarations {
  /** A field, and the class that declares it. */
  record Field(String owner, int access) {}

  /**
   * The members of one class.
   *
   * @param supertypes the superclass, and then the interfaces
   * @param access the access flags, by name and descriptor
   * @param hasInstanceCode whether it declares a method that is neither abstract nor static
   */
  private record Outline(
      List<String> supertypes,
      Map<String, Integer> access,
      boolean isInterface,
      boolean hasInstanceCode) {
    boolean hasInitializer() {
      return access.containsKey("<clinit>()V");
    }
  }

  private final WeakReference<ClassLoader> loader;
  private final Map<String, Optional<Outline>> outlines =
      Collections.synchronizedMap(new HashMap<>());

  /** Creates a resolver that does not keep its loader alive. */
  public Declarations(ClassLoader loader) {
    this.loader = new WeakReference<>(loader);
  }

  /** Adds a class whose file the loader may not find. */
  void add(ClassNode type) {
    outlines.put(type.name, Optional.of(outlineOf(type)));
  }

  /** Returns the declaration of a field, if the class files can be read. */
  @Nullable Field field(String owner, String name, String descriptor) {
    Outline outline = outline(owner);
    if (outline == null) {
      return null;
    }
    Integer access = outline.access.get(name + descriptor);
    Field found = access == null ? null : new Field(owner, access);
    for (int i = 0; found == null && i < outline.supertypes.size(); i++) {
      found = field(outline.supertypes.get(i), name, descriptor);
    }
    return found;
  }

  /** Returns the JDK class from which a class inherits a method, or else the class itself. */
  String jdkOwner(String owner, String name, String descriptor) {
    String type = owner;
    while (!type.startsWith("java/")) {
      Outline outline = outline(type);
      if (outline == null
          || outline.supertypes.isEmpty()
          || outline.access.containsKey(name + descriptor)) {
        return owner;
      }
      type = outline.supertypes.get(0);
    }
    return type;
  }

  /** Returns the JDK types that a type extends or implements, directly or through other types. */
  List<String> jdkSupertypes(String type) {
    List<String> found = new ArrayList<>();
    Outline outline = type.startsWith("java/") ? null : outline(type);
    for (String supertype : outline == null ? List.<String>of() : outline.supertypes) {
      found.addAll(supertype.startsWith("java/") ? List.of(supertype) : jdkSupertypes(supertype));
    }
    return found;
  }

  /** Returns the class that declares a member, or else the class that the instruction names. */
  String memberOwner(String owner, String name, String descriptor) {
    Field declared = field(owner, name, descriptor);
    return declared == null ? owner : declared.owner();
  }

  /**
   * Returns the {@linkplain Initializers chain} of a type, without the types of the JDK. The result
   * is empty if none of them has an initializer.
   */
  String initializationChain(String type) {
    StringBuilder chain = new StringBuilder();
    boolean initializes = false;
    String name = type;
    Outline outline = name.startsWith("java/") ? null : outline(name);
    while (outline != null && !outline.supertypes.isEmpty()) {
      chain.append(name.replace('/', '.')).append(';');
      int length = chain.length();
      if (!outline.isInterface) {
        appendInterfaces(outline, chain);
      }
      initializes |= outline.hasInitializer() || chain.length() > length;
      name = outline.supertypes.get(0);
      outline = name.startsWith("java/") ? null : outline(name);
    }
    return initializes ? chain.toString() : "";
  }

  /** Appends the superinterfaces that are initialized with a class, the last one first. */
  private void appendInterfaces(Outline type, StringBuilder chain) {
    for (int i = type.supertypes.size() - 1; i > 0; i--) {
      String name = type.supertypes.get(i);
      Outline outline = name.startsWith("java/") ? null : outline(name);
      if (outline != null) {
        if (outline.hasInitializer() && outline.hasInstanceCode) {
          chain.append(Initializers.INTERFACE).append(name.replace('/', '.')).append(';');
        }
        appendInterfaces(outline, chain);
      }
    }
  }

  private @Nullable Outline outline(String name) {
    Optional<Outline> known = outlines.get(name);
    if (known == null) {
      known = Optional.ofNullable(read(name));
      outlines.put(name, known);
    }
    return known.orElse(null);
  }

  private @Nullable Outline read(String name) {
    ClassLoader source = loader.get();
    if (source == null || name.startsWith("[") || name.equals("java/lang/Object")) {
      return null;
    }
    try (InputStream in = source.getResourceAsStream(name + ".class")) {
      if (in == null) {
        return null;
      }
      ClassNode type = new ClassNode();
      new ClassReader(in).accept(type, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
      return outlineOf(type);
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
      return null;
    }
  }

  private static Outline outlineOf(ClassNode type) {
    List<String> supertypes = new ArrayList<>();
    if (type.superName != null) {
      supertypes.add(type.superName);
    }
    supertypes.addAll(type.interfaces);
    Map<String, Integer> access = new HashMap<>();
    for (FieldNode field : type.fields) {
      access.put(field.name + field.desc, field.access);
    }
    boolean hasInstanceCode = false;
    for (MethodNode method : type.methods) {
      hasInstanceCode |= (method.access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_STATIC)) == 0;
      access.put(method.name + method.desc, method.access);
    }
    return new Outline(
        supertypes, access, (type.access & Opcodes.ACC_INTERFACE) != 0, hasInstanceCode);
  }
}
