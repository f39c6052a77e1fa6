package dev.redflag.production.datacollider;

import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Scope;
import dev.redflag.production.datacollider.LoadedCode.Group;
import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.reweave.SiteSelector;
import dev.redflag.production.runtime.datacollider.Collider;
import dev.redflag.production.runtime.sampling.RetiredSites;
import dev.redflag.runtime.site.Sites;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What is sampled now: groups of accesses that are armed, and with each all other accesses that may
 * be to the same field, which have a hook too and look whether a thread waits there. For array
 * elements these are the accesses to elements of that type in the same class. Calls on JDK objects
 * count as elements of one more type.
 *
 * <p>Where sites are named, these are armed and no others, from the loading of their class on, and
 * again in each period.
 *
 * <p>Asked by the threads that load classes; changed by one thread of ours.
 */
final class Sampling implements SiteSelector {
  /** Accesses to elements in one class with hooks; where there are more, repeated read is alone. */
  private static final int MOST_ELEMENTS = 256;

  private final Collider collider;
  private final Coverage coverage;
  private final Scope scope;
  private final Set<String> refused;

  private final NamedSites named;

  /** Numbers of all that ever had a hook. Guarded by this, as all below. */
  private final Map<AccessSite, Integer> numbers = new HashMap<>();

  /** In the order in which they were armed. */
  private final Map<Group, Armed> armed = new LinkedHashMap<>();

  private final Set<String> counted = new HashSet<>();

  /** By class, the fields whose accesses have hooks, for how many groups. Replaced as a whole. */
  private volatile Map<String, Map<FieldName, Integer>> wanted = Map.of();

  /** How often that was replaced. */
  private volatile int version;

  /** The sites that can be armed again, the next one first. */
  private final Set<Integer> queue = new LinkedHashSet<>();

  /** Whether sites fire after near misses, and not at their next execution. */
  private final boolean nearMisses;

  /** Null if classes get no hooks as they load. */
  private final ColdCode cold;

  /** Learns how many accesses to elements a class has. */
  private LoadedCode code;

  /** A group that is armed. */
  private static final class Armed {
    /** By class, the names of its field there. */
    final Map<String, List<FieldName>> watched;

    final Set<Integer> sites = new LinkedHashSet<>();
    boolean woven;

    Armed(Map<String, List<FieldName>> watched) {
      this.watched = watched;
    }
  }

  Sampling(
      Collider collider,
      Coverage coverage,
      Scope scope,
      Set<String> refused,
      NamedSites named,
      boolean nearMisses,
      ColdCode cold) {
    this.nearMisses = nearMisses;
    this.cold = cold;
    this.collider = collider;
    this.coverage = coverage;
    this.scope = scope;
    this.refused = refused;
    this.named = named;
  }

  /** Sets where it is kept what classes are made of. */
  synchronized void learning(LoadedCode of) {
    code = of;
  }

  // ---- what is armed ----------------------------------------------------------------------------

  /** How many groups are armed, or wait to be fired. */
  synchronized int size() {
    return armed.size();
  }

  /** Returns the classes that have hooks for the published groups. */
  Set<String> classes() {
    return wanted.keySet();
  }

  synchronized boolean contains(Group group) {
    return armed.containsKey(group);
  }

  synchronized boolean hasGroupsOf(String className) {
    return armed.keySet().stream().anyMatch(group -> group.className().equals(className));
  }

  /**
   * Adds a group. It takes effect with {@link #publish}.
   *
   * @param watched as of {@link LoadedCode#touching}; empty for elements
   */
  synchronized void add(Group group, Map<String, List<FieldName>> watched) {
    armed.putIfAbsent(group, new Armed(watched));
  }

  /** Takes out the oldest groups, to make room; returns the classes whose hooks change. */
  synchronized Set<String> removeSome(int some) {
    return remove(armed.keySet().stream().limit(some).toList());
  }

  /** Takes the hooks out of some classes. The groups of other classes stay armed. */
  synchronized void removeClasses(Set<String> classes) {
    armed.values().forEach(a -> a.watched.keySet().removeAll(classes));
    remove(armed.keySet().stream().filter(group -> classes.contains(group.className())).toList());
    collider.nearMisses().retireIn(classes);
    numbers.forEach(
        (access, number) -> {
          if (classes.contains(access.className())) {
            collider.nearMisses().retire(number);
          }
        });
  }

  private Set<String> remove(List<Group> groups) {
    Set<String> changed = new HashSet<>();
    for (Group group : groups) {
      Armed a = armed.remove(group);
      a.sites.forEach(collider::disarm);
      queue.removeAll(a.sites);
      changed.add(group.className());
      changed.addAll(a.watched.keySet());
    }

    publish();
    return changed;
  }

  /** Lets the threads that load classes see the groups. */
  synchronized void publish() {
    Map<String, Map<FieldName, Integer>> now = new HashMap<>();
    armed.forEach(
        (group, a) -> {
          now.computeIfAbsent(group.className(), n -> new HashMap<>());
          a.watched.forEach(
              (name, fields) -> {
                Map<FieldName, Integer> uses = now.computeIfAbsent(name, n -> new HashMap<>());
                fields.forEach(field -> uses.merge(field, 1, Integer::sum));
              });
        });
    wanted = now;
    version++;
  }

  /** All classes are woven as they shall be: who comes by from now on fires a site. */
  synchronized void arm() {
    for (Armed a : armed.values()) {
      if (!a.woven) {
        a.woven = true;
        if (!nearMisses) {
          a.sites.forEach(collider::arm);
          queue.addAll(a.sites);
        }
      }
    }
    named.armAll();
  }

  /** Sites where the budget did not allow a wait fire still. */
  void armMissed() {
    collider.armMissed();
  }

  /** Arms some idle sites in turn, so that a hot site gets no more pauses than any other. */
  synchronized void armAgain(int most) {
    for (int number : queue.stream().filter(collider::isIdle).limit(most).toList()) {
      collider.armAgain(number);
      queue.remove(number);
      queue.add(number);
    }
  }

  // ---- asked by the JVM -------------------------------------------------------------------------

  @Override
  public byte[] loads(String className, ProtectionDomain domain, byte[] bytes) {
    return cold == null ? null : cold.instrument(className, domain, bytes);
  }

  @Override
  public boolean concerns(String internalName) {
    return named.classes().isEmpty()
        ? wanted.containsKey(internalName.replace('/', '.'))
        : scope.of(internalName.replace('/', '.')) == Scope.Verdict.WHOLE;
  }

  @Override
  public int version() {
    return named.classes().isEmpty() && collider.isActive() ? version : UNKNOWN;
  }

  @Override
  public synchronized Map<AccessSite, Integer> armed(String className, List<AccessSite> accesses) {
    Map<AccessSite, Integer> hooks = new HashMap<>();
    if (!collider.isActive()) {
      return hooks;
    }
    if (named.classes().isEmpty()) {
      chosen(className, accesses, hooks);
      if (nearMisses) {
        hooks.values().forEach(number -> collider.watch(number, false));
      }
    } else {
      named(className, accesses, hooks);
    }
    if (cold == null && !hooks.isEmpty() && counted.add(className)) {
      coverage.woven(true);
    }
    return hooks;
  }

  private void chosen(String className, List<AccessSite> accesses, Map<AccessSite, Integer> hooks) {
    Map<FieldName, Integer> fields = wanted.getOrDefault(className, Map.of());
    List<AccessSite> elements = new ArrayList<>();
    for (AccessSite access : accesses) {
      if (!isSampled(scope, access) || access.isInitialization()) {
        continue;
      }
      FieldName field = FieldName.of(access);
      if (field == null) {
        elements.add(access);
        if (access.isCall() && armed.containsKey(Group.ofCalls(className))) {
          hook(access, hooks);
        }
      } else if (fields.containsKey(field) && hook(access, hooks) != 0) {
        Armed group = armed.get(new Group(className, field, 0));
        if (group != null && !group.woven) {
          group.sites.add(hooks.get(access));
        }
      }
    }
    if (code != null) {
      code.learn(className, elements.size());
    }
    for (int i = 0; i < elements.size(); i++) {
      AccessSite element = elements.get(i);
      Armed group = armed.get(new Group(className, null, i / LoadedCode.ELEMENTS));
      if (group != null) {
        if (hook(element, hooks) != 0 && !group.woven) {
          group.sites.add(hooks.get(element));
        }
        watch(element, elements, hooks);
      }
    }
  }

  static boolean isSampled(Scope scope, AccessSite access) {
    return access.bar() == null
        && !access.local()
        && (access.isElement()
            || access.isCall()
            || !scope.hidden().hidesField(access.fieldOwner(), access.field()))
        && scope.watches(access.className(), access.method());
  }

  /** Puts hooks at the accesses to elements of the type of one. */
  private void watch(
      AccessSite element, List<AccessSite> elements, Map<AccessSite, Integer> hooks) {
    long alike = elements.stream().filter(e -> e.elementType() == element.elementType()).count();
    if (alike <= MOST_ELEMENTS) {
      for (AccessSite other : elements) {
        if (other.elementType() == element.elementType()) {
          hook(other, hooks);
        }
      }
    }
  }

  private void named(String className, List<AccessSite> accesses, Map<AccessSite, Integer> hooks) {
    List<AccessSite> elements = accesses.stream().filter(a -> FieldName.of(a) == null).toList();
    for (AccessSite access : named.armIn(className, accesses, a -> hook(a, hooks))) {
      if (FieldName.of(access) == null) {
        watch(access, elements, hooks);
      }
    }
    for (AccessSite access : accesses) {
      FieldName field = FieldName.of(access);
      if (field != null && isSampled(scope, access) && named.mayAccess(field)) {
        hook(access, hooks);
      }
    }
  }

  /** Puts a hook at an access; returns its number, 0 where there are too many. */
  private int hook(AccessSite access, Map<AccessSite, Integer> hooks) {
    int number =
        numbers.computeIfAbsent(access, a -> collider.add(a.armed(Sites.register(a.site()))));
    if (number != 0) {
      RetiredSites.RETIRED[number] = false;
      hooks.put(access, number);
    }
    return number;
  }

  @Override
  public void ofJdk(String className) {
    if (named.classes().contains(className)) {
      refused(className, "it belongs to the JDK, whose accesses are not instrumented");
    }
  }

  @Override
  public synchronized void refused(String className, String reason) {
    if (refused.add(className)) {
      coverage.failed(className, reason);
      named.reportRefusal(className, reason);
    }
  }
}
