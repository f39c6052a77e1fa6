package dev.redflag.instrument.sharing;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.classfile.ClassOutlines;
import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.config.NamePattern;
import dev.redflag.runtime.thread.Prefixes;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;

/**
 * Decides whether the instances of a class are meant to be shared. It reads class files, because
 * many of the annotations are invisible to reflection. Safe for use by several threads.
 */
public final class SharedByDesign {
  /** What the declaration of a class says. */
  public enum Intent {
    NONE,
    SHARED,
    IMMUTABLE
  }

  private static final String IMMUTABLE = "Immutable";
  private static final String NARROW_SCOPE = "NotThreadSafe";
  private static final String PROXIED_SCOPE = "RequestScope";
  private static final Set<String> PROXIED_SCOPES =
      Set.of(PROXIED_SCOPE, "RequestScoped", "SessionScope", "SessionScoped");

  /** The annotations of thread-safe classes, and of those that a container shares among threads. */
  public static final Set<String> ANNOTATIONS =
      Set.of(
          "ThreadSafe",
          IMMUTABLE,
          "Sharable",
          "Singleton",
          "ApplicationScoped",
          "Component",
          "Service",
          "Repository",
          "Controller",
          "RestController",
          "ControllerAdvice",
          "RestControllerAdvice",
          "Configuration",
          "WebServlet",
          "WebFilter");

  private static final Set<String> NOT_SHARED =
      Set.of(NARROW_SCOPE, "Prototype", "Dependent", "Entity");

  /** The usual superclasses are listed too, because the files of libraries are not always read. */
  private static final Set<String> SERVLETS =
      Set.of(
          "Servlet",
          "GenericServlet",
          "HttpServlet",
          "Filter",
          "GenericFilter",
          "HttpFilter",
          "GenericFilterBean",
          "OncePerRequestFilter");

  private static final Prefixes SERVLET_PACKAGES =
      Prefixes.of("jakarta/servlet/", "javax/servlet/", "org/springframework/web/filter/");

  private final ClassOutlines outlines;
  private final NamePattern declared;

  /** Creates the reader, given the user's own patterns. */
  public SharedByDesign(ClassFiles files, NamePattern declared) {
    this.outlines = new ClassOutlines(files);
    this.declared = declared;
  }

  /** Returns what a class, given by its internal name, or one of its supertypes says. */
  public Intent intentOf(String type) {
    if (isDeclared(type)
        || (SERVLET_PACKAGES.match(type)
            && SERVLETS.contains(type.substring(type.lastIndexOf('/') + 1)))) {
      return Intent.SHARED;
    }
    Set<String> marks = marksOf(outlines.outsideJdk(type).annotations);
    if (forbidsSharing(marks)) {
      return Intent.NONE;
    } else if (!Collections.disjoint(marks, ANNOTATIONS)) {
      return marks.contains(IMMUTABLE) ? Intent.IMMUTABLE : Intent.SHARED;
    }
    for (String supertype : outlines.outsideJdk(type).supertypes) {
      Intent inherited = intentOf(supertype);
      if (inherited != Intent.NONE) {
        return inherited;
      }
    }
    return Intent.NONE;
  }

  /** Returns true if a class that the caller has read is meant to be shared. */
  boolean isShared(ClassShape shape) {
    if (shape.annotations.isEmpty() && shape.supertypes.equals(List.of("java/lang/Object"))) {
      return isDeclared(shape.internalName);
    }
    outlines.add(shape);
    return intentOf(shape.internalName) != Intent.NONE;
  }

  /** Returns true if one of the user's patterns names a class. */
  public boolean isDeclared(String type) {
    return declared.selects(type.replace('/', '.'));
  }

  /**
   * Returns true if a container keeps the result of a method with these annotations as a singleton.
   */
  public boolean producesSingleton(List<AnnotationNode> annotations) {
    Set<String> marks = marksOf(annotations);
    return !forbidsSharing(marks)
        && (marks.contains("Singleton") || marks.contains("ApplicationScoped"));
  }

  /**
   * Returns true if a container injects a proxy for a class, which gives each request its own
   * instance.
   */
  public boolean hasScopedProxy(String type) {
    return !Collections.disjoint(marksOf(outlines.outsideJdk(type).annotations), PROXIED_SCOPES);
  }

  private static boolean forbidsSharing(Set<String> marks) {
    return !Collections.disjoint(marks, NOT_SHARED) || !Collections.disjoint(marks, PROXIED_SCOPES);
  }

  /** Returns true if there is a file for a class. */
  public boolean canRead(String type) {
    return !outlines.outsideJdk(type).supertypes.isEmpty();
  }

  /** Returns true if a class is known to be public. */
  public boolean isPublic(String type) {
    return (outlines.outsideJdk(type).access & Opcodes.ACC_PUBLIC) != 0;
  }

  /** Returns the simple names of some annotations, and of the annotations on those. */
  private Set<String> marksOf(List<AnnotationNode> annotations) {
    Set<String> marks = new HashSet<>();
    Set<String> seen = new HashSet<>();
    Deque<AnnotationNode> left = new ArrayDeque<>(annotations);
    while (!left.isEmpty()) {
      AnnotationNode annotation = left.remove();
      String type = Type.getType(annotation.desc).getInternalName();
      marks.add(markOf(type, annotation));
      if (seen.add(type)) {
        left.addAll(outlines.outsideJdk(type).annotations);
      }
    }
    return marks;
  }

  private String markOf(String type, AnnotationNode annotation) {
    return switch (type) {
      case "org/springframework/context/annotation/Scope" -> markOfScope(annotation);
      case "org/springframework/context/annotation/Bean" -> "Singleton";
      // The container locks an enterprise bean around each call.
      case "jakarta/ejb/Singleton", "javax/ejb/Singleton" -> "";
      // Only Quarkus makes a resource a singleton by default.
      case "jakarta/ws/rs/Path" -> isPublic("io/quarkus/arc/Arc") ? "Controller" : "";
      default -> type.substring(Math.max(type.lastIndexOf('/'), type.lastIndexOf('$')) + 1);
    };
  }

  /** A prototype without a proxy is shared by all callers of the singleton that holds it. */
  private static String markOfScope(AnnotationNode scope) {
    for (int i = 1; scope.values != null && i < scope.values.size(); i += 2) {
      if (scope.values.get(i) instanceof String name) {
        return switch (name) {
          case "", "singleton", "application", "refresh" -> "";
          case "prototype" -> scope.values.contains("proxyMode") ? PROXIED_SCOPE : NARROW_SCOPE;
          default -> PROXIED_SCOPE;
        };
      }
    }
    return "";
  }
}
