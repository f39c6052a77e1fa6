package dev.redflag.explore.instrument;

import dev.redflag.explore.runtime.schedule.Initializers;
import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.classfile.ClassOutlines;
import dev.redflag.instrument.classfile.ClassShape;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resolves fields and methods from the class files that a loader can find, without loading a class.
 * The points of a class therefore do not depend on which other classes are loaded.
 */
public final class Declarations {
  /** A field, and the class that declares it. */
  record Field(String owner, int access) {}

  private final ClassOutlines outlines;

  /** Creates a resolver that does not keep its loader alive. */
  public Declarations(ClassLoader loader) {
    outlines = new ClassOutlines(new ClassFiles.OfLoader(loader));
  }

  /** Adds a class whose file the loader may not find. */
  void add(ClassShape type) {
    outlines.add(type);
  }

  /** Returns the declaration of a field, if the class files can be read. */
  @Nullable Field field(String owner, String name, String descriptor) {
    ClassShape outline = outlines.of(owner);

    ClassShape.Member member = outline.member(name, descriptor);
    Field found = member == null ? null : new Field(owner, member.access());
    for (int i = 0; found == null && i < outline.supertypes.size(); i++) {
      found = field(outline.supertypes.get(i), name, descriptor);
    }
    return found;
  }

  /** Returns the JDK class from which a class inherits a method, or else the class itself. */
  String jdkOwner(String owner, String name, String descriptor) {
    String type = owner;
    while (!type.startsWith("java/")) {
      ClassShape outline = outlines.of(type);
      if (outline.supertypes.isEmpty() || outline.member(name, descriptor) != null) {
        return owner;
      }
      type = outline.supertypes.get(0);
    }
    return type;
  }

  /** Returns the JDK types that a type extends or implements, directly or through other types. */
  List<String> jdkSupertypes(String type) {
    List<String> found = new ArrayList<>();
    ClassShape outline = outlines.outsideJdk(type);
    for (String supertype : outline.supertypes) {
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
    ClassShape outline = outlines.outsideJdk(name);
    while (!outline.supertypes.isEmpty()) {
      chain.append(name.replace('/', '.')).append(';');
      int length = chain.length();
      if (!outline.isInterface()) {
        appendInterfaces(outline, chain);
      }
      initializes |= outline.hasInitializer() || chain.length() > length;
      name = outline.supertypes.get(0);
      outline = outlines.outsideJdk(name);
    }
    return initializes ? chain.toString() : "";
  }

  /** Appends the superinterfaces that are initialized with a class, the last one first. */
  private void appendInterfaces(ClassShape type, StringBuilder chain) {
    for (int i = type.supertypes.size() - 1; i > 0; i--) {
      String name = type.supertypes.get(i);
      ClassShape outline = outlines.outsideJdk(name);

      if (outline.hasInitializer() && outline.hasDefaultMethod()) {
        chain.append(Initializers.INTERFACE).append(name.replace('/', '.')).append(';');
      }
      appendInterfaces(outline, chain);
    }
  }
}
