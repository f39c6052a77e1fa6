package dev.redflag.agent.mode.full;

import dev.redflag.agent.context.CodeLocation;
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

  /** Direct-mapped by identity hash, and accessed without synchronization. */
  private final @Nullable Origin[] recent = new Origin[RECENT];

  /**
   * Prepares the classification.
   *
   * @param projectCode jars, or directories of jars, that are known to belong to the project
   */
  ClassOrigins(List<Path> projectCode) {
    this.projectCode = projectCode;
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
    recent[slot] = new Origin(new WeakReference<>(domain), dependency);
    return dependency;
  }
}
