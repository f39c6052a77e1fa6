package dev.redflag.agent.context;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.instrument.config.Dependencies;
import dev.redflag.instrument.config.Scope;
import dev.redflag.runtime.work.ToolPackages;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.security.ProtectionDomain;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether a class is main code, test code, a framework or a dependency. Thread-safe. */
public final class ClassRoles implements Dependencies {
  /** What a class outside the JDK is to the project. */
  public enum ClassRole {
    MAIN,
    TEST,
    /** A test framework, a build tool, another agent or a generated proxy. */
    FRAMEWORK,
    DEPENDENCY
  }

  private static final int RECENT = 256;

  private record Source(WeakReference<ProtectionDomain> domain, CodeLocation location) {}

  private final List<BuildLayout.Output> outputs;
  private final Scope standard = Scope.standard();

  /** Direct-mapped by identity hash, and accessed without synchronization. */
  private final @Nullable Source[] recent = new Source[RECENT];

  /** Creates the classification, and loads the classes that it needs inside a transformer. */
  public ClassRoles(BuildLayout layout) {
    outputs = layout.outputs();
    locationOf(ClassRoles.class.getProtectionDomain());
  }

  /** Returns where the classes of a domain come from. */
  public CodeLocation locationOf(@Nullable ProtectionDomain domain) {
    if (domain == null) {
      return CodeLocation.UNKNOWN;
    }
    int slot = System.identityHashCode(domain) & (RECENT - 1);
    Source known = recent[slot];
    if (known == null || !known.domain.refersTo(domain)) {
      known = new Source(new WeakReference<>(domain), CodeLocation.among(domain, outputs));
      recent[slot] = known;
    }
    return known.location;
  }

  /** Returns where a class comes from, even if a framework has defined it from bytes. */
  public CodeLocation locationOf(String className, @Nullable ProtectionDomain domain) {
    return ClassSearch.locate(className, locationOf(domain), outputs);
  }

  @Override
  public boolean contains(
      String className, @Nullable ProtectionDomain domain, @Nullable ClassLoader loader) {
    CodeLocation declared = locationOf(domain);
    boolean needsNoSearch =
        ClassSearch.isTrusted(declared, loader)
            || ToolPackages.contains(className)
            || standard.of(className) != Scope.Verdict.WHOLE;
    return !(needsNoSearch ? declared : locationOf(className, domain)).isProject();
  }

  /** Returns the role of a directory or a jar. */
  public static ClassRole of(CodeLocation location) {
    String path = String.valueOf(location.path());
    if (!location.isProject()) {
      return ClassRole.DEPENDENCY;
    }
    return (location.test() || path.endsWith("-tests.jar") || path.endsWith("-test.jar"))
        ? ClassRole.TEST
        : ClassRole.MAIN;
  }

  /** Returns the role of a class by its name and its location. */
  public ClassRole of(String className, @Nullable ProtectionDomain domain) {
    return standard.of(className) == Scope.Verdict.WHOLE
        ? of(locationOf(className, domain))
        : ClassRole.FRAMEWORK;
  }

  /** Returns the role of a class, and asks its loader for the jar if the domain names no source. */
  public ClassRole of(String className, ProtectionDomain domain, ClassLoader loader) {
    ClassRole role = ToolPackages.contains(className) ? ClassRole.FRAMEWORK : of(className, domain);
    URL file =
        (role == ClassRole.MAIN && locationOf(className, domain).path() == null)
            ? loader.getResource(className.replace('.', '/') + ".class")
            : null;
    return file == null ? role : of(CodeLocation.ofResource(file, outputs));
  }

  /**
   * Recognizes a test that lies among main code, by a type or an annotation of a test framework.
   */
  public static boolean usesTestFramework(byte[] classFile) {
    String text = new String(classFile, StandardCharsets.ISO_8859_1);
    return text.contains("org/junit/")
        || text.contains("junit/framework/")
        || text.contains("org/testng/");
  }
}
