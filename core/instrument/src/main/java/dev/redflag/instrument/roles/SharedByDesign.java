package dev.redflag.instrument.roles;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.config.NamePattern;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AnnotationNode;

/**
 * Decides whether the instances of a class are meant to be shared. All names are internal. Safe for
 * use by several threads.
 */
public final class SharedByDesign {
  /** Whether and why a class is meant to be shared. */
  public enum Intent {
    NONE,
    /** Static fields hold all its instances: it is an enum, or has a {@code getInstance()}. */
    STATIC,
    /** A container shares it among threads. */
    SHARED,
    /** An annotation or the user says that it is thread-safe. */
    THREAD_SAFE,
    IMMUTABLE
  }

  public final DeclaredFacts facts;
  private final NamePattern declared;

  /** Creates the reader, given the user's own patterns. */
  public SharedByDesign(ClassFiles files, NamePattern declared) {
    this.facts = new DeclaredFacts(files);
    this.declared = declared;
  }

  /** Returns what a class or one of its supertypes declares. */
  public Intent intentOf(String type) {
    return intentOf(type, new HashSet<>());
  }

  /** Returns what a class declares or, failing that, what the rest of its program shows. */
  public Intent intentOf(String type, Wiring wiring) {
    Intent intent = intentOf(type);
    return (intent != Intent.NONE || DeclaredFacts.forbidsSharing(facts.ofClass(type)))
        ? intent
        : wiring.intentOf(facts.outlines.outsideJdk(type));
  }

  private Intent intentOf(String type, Set<String> seen) {
    if (isDeclared(type)) {
      return Intent.THREAD_SAFE;
    }
    Set<RoleFact> own = facts.ofClass(type);
    if (!seen.add(type) || DeclaredFacts.forbidsSharing(own)) {
      return Intent.NONE;
    } else if (own.contains(RoleFact.THREAD_SAFE)) {
      return own.contains(RoleFact.IMMUTABLE) ? Intent.IMMUTABLE : Intent.THREAD_SAFE;
    } else if (own.contains(RoleFact.SINGLETON)
        || (own.contains(RoleFact.SINGLETON_IN_QUARKUS) && isPublic("io/quarkus/arc/Arc"))
        || isSharedType(type)) {
      return Intent.SHARED;
    }
    for (String supertype : facts.outlines.outsideJdk(type).supertypes) {
      Intent inherited = intentOf(supertype, seen);
      if (inherited != Intent.NONE) {
        return inherited;
      }
    }
    return Intent.NONE;
  }

  private static boolean isSharedType(String type) {
    return RoleFact.SHARED_TYPE.lists(type)
        || (RoleFact.SHARED_TYPE.lists(type.substring(type.lastIndexOf('/') + 1))
            && RoleFact.FRAMEWORK.lists(type));
  }

  /** Returns true if a class that the caller has read declares that it is shared. */
  public boolean isShared(ClassShape shape) {
    if (shape.annotations.isEmpty() && shape.supertypes.equals(List.of("java/lang/Object"))) {
      return isDeclared(shape.internalName);
    }
    facts.outlines.add(shape);
    return intentOf(shape.internalName) != Intent.NONE;
  }

  /** Returns true if one of the user's patterns names a class. */
  public boolean isDeclared(String type) {
    return declared.selects(type.replace('/', '.'));
  }

  /** Returns true if a container keeps the result of a method with these annotations. */
  public boolean producesSingleton(List<AnnotationNode> annotations) {
    Set<RoleFact> marks = facts.of(annotations);
    return marks.contains(RoleFact.PRODUCER) && !DeclaredFacts.forbidsSharing(marks);
  }

  /** Returns true if a container's proxy gives each request its own instance of a class. */
  public boolean hasScopedProxy(String type, Wiring wiring) {
    return wiring.behindProxy.contains(type)
        || facts.ofClass(type).contains(RoleFact.PROXIED_SCOPE);
  }

  /** Returns true if there is a file for a class. */
  public boolean canRead(String type) {
    return !facts.outlines.outsideJdk(type).supertypes.isEmpty();
  }

  /** Returns true if a class is known to be public. */
  public boolean isPublic(String type) {
    return (facts.outlines.outsideJdk(type).access & Opcodes.ACC_PUBLIC) != 0;
  }
}
