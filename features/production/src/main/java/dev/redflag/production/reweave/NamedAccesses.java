package dev.redflag.production.reweave;

import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.runtime.site.SiteName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a name stands for in a class of that name, as it was loaded.
 *
 * @param name the name
 * @param found the accesses that it fits, of those of its class
 * @param inMethod all accesses of its method
 */
public record NamedAccesses(SiteName name, List<AccessSite> found, List<AccessSite> inMethod) {

  /** Looks among all accesses of the class. */
  public static NamedAccesses of(SiteName name, List<AccessSite> accesses) {
    List<AccessSite> inMethod = new ArrayList<>();
    List<AccessSite> found = new ArrayList<>();
    for (AccessSite access : accesses) {
      if (access.method().equals(name.method())) {
        inMethod.add(access);
        // Whether a call writes depends on its receiver, so it fits both kinds.
        boolean write = access.isCall() ? name.kind() == SiteName.Kind.WRITE : access.isWrite();
        if (name.matches(access.line(), write, access.index())) {
          found.add(access);
        }
      }
    }
    return new NamedAccesses(name, found, inMethod);
  }

  /** The accesses that it fits and that can have a hook. */
  public List<AccessSite> free() {
    return found.stream().filter(access -> access.bar() == null).toList();
  }

  /** Why it fits no access that can have a hook, with those to choose of; null where it does. */
  public String whyNone() {
    if (found.isEmpty()) {
      return name
          + " is not an access to a field or an array element"
          + (inMethod.isEmpty()
              ? "; the method does not exist or has no accesses"
              : "; the accesses of that method are " + names(inMethod));
    }
    return free().isEmpty() ? "cannot instrument " + name + ", since " + found.get(0).bar() : null;
  }

  private static String names(List<AccessSite> accesses) {
    return accesses.stream().map(a -> a.name().toString()).collect(Collectors.joining(", "));
  }
}
