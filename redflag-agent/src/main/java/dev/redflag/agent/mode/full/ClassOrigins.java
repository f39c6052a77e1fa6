package dev.redflag.agent.mode.full;

import dev.redflag.agent.context.CodeLocation;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.lone.LoneAccesses;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tells the classes of dependencies from those of the project, while they are loaded. */
@NullMarked
final class ClassOrigins implements BiPredicate<String, @Nullable ProtectionDomain> {
  private static final int RECENT = 256;

  private record Origin(WeakReference<ProtectionDomain> domain, boolean isDependency) {}

  private final List<Path> projectCode;

  private final String mainClass;

  /** True if the program's main class is in a jar, which may then hold more of the project. */
  private volatile boolean mainIsInJar;

  /** Direct-mapped by identity hash, and accessed without synchronization. */
  private final @Nullable Origin[] recent = new Origin[RECENT];

  /**
   * Prepares the classification.
   *
   * @param projectCode jars, or directories of jars, that are known to belong to the project
   */
  ClassOrigins(List<Path> projectCode) {
    this.projectCode = projectCode;
    String main = System.getProperty("sun.java.command", "").split(" ", 2)[0];
    String name = main.substring(main.indexOf('/') + 1); // after a module's name
    mainClass = Frames.isTool(name) ? "" : name.replace('.', '/');
    // A transformer must not load classes while it runs for another class.
    CodeLocation.of(ClassOrigins.class.getProtectionDomain(), projectCode);
  }

  /** Returns true if a class belongs to a dependency. */
  @Override
  public boolean test(String internalName, @Nullable ProtectionDomain domain) {
    if (domain == null) {
      return false;
    }
    int slot = System.identityHashCode(domain) & (RECENT - 1);
    Origin known = recent[slot];
    if (known != null && known.domain().refersTo(domain)) {
      return known.isDependency();
    }
    CodeLocation location = CodeLocation.of(domain, projectCode);
    boolean dependency = !location.isProject();
    if (dependency && internalName.equals(mainClass)) {
      mainIsInJar = true;
    }
    if (!dependency && location.path() != null && !mainIsInJar) {
      LoneAccesses.noteProjectClass();
    }
    recent[slot] = new Origin(new WeakReference<>(domain), dependency);
    return dependency;
  }
}
