package dev.redflag.production.racechaser;

import dev.redflag.agent.mode.CheckedAccesses;
import dev.redflag.instrument.weave.emit.ClassPlan;
import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.instrument.sampling.SiteWeaver;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Selects the accesses to check from the sites of each class. */
@NullMarked
interface SiteSelection extends CheckedAccesses {
  /** Returns true if a class may have selected accesses. */
  boolean concerns(String className);

  /** Returns the selected accesses among all that a class has. */
  Set<AccessSite> of(String className, List<AccessSite> accesses);

  /** Returns true if the calls of a class count among its accesses. */
  default boolean choosesCalls() {
    return false;
  }

  @Override
  default ClassPlan.@Nullable Accesses of(String className, byte[] bytes) {
    if (!concerns(className)) {
      return null;
    }
    Set<AccessSite> selected =
        of(className, SiteWeaver.of(bytes, call -> choosesCalls()).accesses());
    if (selected.isEmpty()) {
      return null;
    }
    return (method, descriptor, index) ->
        selected.stream()
            .anyMatch(
                site ->
                    site.index() == index
                        && site.method().equals(method)
                        && site.descriptor().equals(descriptor));
  }
}
