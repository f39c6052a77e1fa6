package dev.redflag.production.datacollider;

import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.reweave.NamedAccesses;
import dev.redflag.production.runtime.datacollider.Collider;
import dev.redflag.runtime.site.SiteName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The sites that the user named for sampling: it arms them, and explains those that it cannot. */
@NullMarked
final class NamedSites {
  private final Collider collider;
  private final Consumer<String> messages;

  /** Not changed after construction. All other collections are guarded by this. */
  private final Map<String, List<SiteName>> byClass = new HashMap<>();

  private final Map<Integer, SiteName> byHook = new LinkedHashMap<>();
  private final Set<FieldName> fields = new HashSet<>();
  private final Set<SiteName> found = new HashSet<>();

  /** The sites for which a message has said why they are not sampled. */
  private final Set<SiteName> explained = new HashSet<>();

  private boolean hasNewFields;

  NamedSites(Collection<SiteName> sites, Collider collider, Consumer<String> messages) {
    this.collider = collider;
    this.messages = messages;
    for (SiteName site : sites) {
      byClass.computeIfAbsent(site.className(), name -> new ArrayList<>()).add(site);
    }
  }

  /** Returns the names of the classes that have named sites. It is empty if sampling is random. */
  Set<String> classes() {
    return byClass.keySet();
  }

  /**
   * Arms the named sites of a class that is being instrumented.
   *
   * @param addHook adds a hook to an access and returns its number, or 0 if there are too many
   * @return the accesses that got a hook
   */
  synchronized List<AccessSite> armIn(
      String className, List<AccessSite> accesses, ToIntFunction<AccessSite> addHook) {
    List<AccessSite> hooked = new ArrayList<>();
    for (SiteName site : byClass.getOrDefault(className, List.of())) {
      NamedAccesses matches = NamedAccesses.of(site, accesses);
      for (AccessSite access : matches.free()) {
        int hook = addHook.applyAsInt(access);
        if (hook == 0) {
          continue;
        }
        hooked.add(access);
        found.add(site);
        if (byHook.put(hook, access.name()) == null) {
          collider.arm(hook);
        }
        FieldName field = FieldName.of(access);
        if (field != null) {
          hasNewFields |= fields.add(field);
        }
      }
      String reason = matches.whyNone();
      if (reason != null) {
        explain(site, "a site was not sampled: " + reason + ".");
      }
    }
    return hooked;
  }

  /** Arms all sites that have a hook again. */
  synchronized void armAll() {
    byHook.keySet().forEach(collider::arm);
  }

  /** Returns whether a named site may access the same field. */
  synchronized boolean mayAccess(FieldName field) {
    return fields.stream().anyMatch(named -> named.resembles(field));
  }

  /** Returns the fields of the named sites, or null if none was added since the last call. */
  synchronized @Nullable Set<FieldName> takeNewFields() {
    if (!hasNewFields) {
      return null;
    }
    hasNewFields = false;
    return new HashSet<>(fields);
  }

  /** Reports that a class cannot be instrumented, if it has named sites. */
  synchronized void reportRefusal(String className, String reason) {
    List<SiteName> sites = byClass.get(className);
    if (sites != null) {
      explained.addAll(sites);
      messages.accept(className + " cannot be instrumented: " + reason + ".");
    }
  }

  /** Reports the sites that executed but cannot race. */
  synchronized void reportSafeSites() {
    byHook.forEach(
        (hook, site) -> {
          String reason = collider.safe(hook);
          if (reason != null) {
            explain(site, site + " was not sampled because it cannot race: " + reason + ".");
          }
        });
  }

  private void explain(SiteName site, String message) {
    if (explained.add(site)) {
      messages.accept(message);
    }
  }

  /** Returns a sentence about a site that was never found, or null if there is none. */
  synchronized @Nullable String describeMissing() {
    for (List<SiteName> sites : byClass.values()) {
      for (SiteName site : sites) {
        if (!found.contains(site) && !explained.contains(site)) {
          return site + " was not sampled: no class of that name with such an access was loaded.";
        }
      }
    }
    return null;
  }
}
