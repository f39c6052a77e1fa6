package dev.redflag.twins.round;

import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.site.ClassUse;
import dev.redflag.twins.roots.Roots;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects of one test: those that both twins use, and each twin's mocks and fixtures. Callers
 * have the hooks off.
 */
final class Instances {
  /** The number of objects that are paired, or noted as roots, at one site. */
  private static final int PER_SITE = 64;

  private static final int MAX_FIXTURES = 4_096;

  /** An instance, and the happens-before edge from the twin that obtained it first. */
  record Offer(Object instance, CompletableFuture<Boolean> published) {}

  private record Source(int twin, int site, Class<?> type) {}

  private record Mock(Object mock, Object settings, @Nullable Object interceptor) {}

  final CommonMocks commonMocks = new CommonMocks();

  /** The classes of main code of which each twin has its own instances. */
  final Set<Class<?>> unshared = ConcurrentHashMap.newKeySet();

  private final Map<Source, List<Offer>> offers = new HashMap<>();
  private final IdentityHashMap<Object, Offer> agreed = new IdentityHashMap<>();
  private final Set<Object> used = Collections.newSetFromMap(new IdentityHashMap<>());
  private final IdentityHashMap<Object, Integer> firstUsers = new IdentityHashMap<>();
  private final Map<Integer, Integer> usesBySite = new HashMap<>();

  /** They are held weakly, because a test may wait until one is collected. */
  private final List<WeakReference<Object>> fixtures = new ArrayList<>();

  private final Map<Source, List<Mock>> mocksByType = new HashMap<>();
  private final Set<Object> mocks = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Object> sharedSpies = new ArrayList<>();
  private final @Nullable Object[] lastInterceptors = new Object[2];

  /** For each twin, its own counterparts of the other's mocks and interceptors. */
  private final List<IdentityHashMap<@Nullable Object, @Nullable Object>> counterparts =
      List.of(new IdentityHashMap<>(), new IdentityHashMap<>());

  /**
   * Returns the instance that a twin is to use in place of one that it has obtained. The twins' nth
   * objects of one class at one site correspond, and the one that was obtained first is used.
   */
  @SuppressWarnings("ReferenceEquality")
  synchronized Offer choose(int twin, int site, Offer own) {
    Object object = own.instance;
    Offer known = agreed.get(object);
    if (known != null || mocks.contains(object)) {
      return known == null ? own : known;
    }
    List<Offer> mine =
        offers.computeIfAbsent(
            new Source(twin, site, object.getClass()), source -> new ArrayList<>());
    if (mine.size() >= PER_SITE || mine.stream().anyMatch(offer -> offer.instance == object)) {
      return own;
    }
    List<Offer> theirs =
        offers.getOrDefault(new Source(1 - twin, site, object.getClass()), List.of());
    mine.add(own);
    if (theirs.size() < mine.size()) {
      used.add(object);
      return own;
    }
    Offer offered = theirs.get(mine.size() - 1);
    if (offered.instance == object) {
      return own; // The product has shared it, and an edge would hide an unsafe publication.
    }
    Offer chosen = agreed.getOrDefault(offered.instance, offered);
    agreed.put(object, chosen);
    agreed.put(chosen.instance, chosen);
    return chosen;
  }

  /**
   * Notes that a method runs on an instance that is meant to be shared. If both twins use it, its
   * class counts as shared, which no access shows if all its fields are final.
   *
   * @param twin null for any other thread
   */
  synchronized void addUse(Object instance, int site, @Nullable Integer twin) {
    used.add(instance);
    if (twin != null && !twin.equals(firstUsers.computeIfAbsent(instance, key -> twin))) {
      ClassUse.of(instance.getClass().getName()).addSharing(null);
    }
    if (usesBySite.merge(site, 1, Integer::sum) >= PER_SITE) {
      TwinSites.close(site);
    }
  }

  synchronized void addFixture(Object object) {
    if (fixtures.size() < MAX_FIXTURES) {
      fixtures.add(new WeakReference<>(object));
    }
  }

  synchronized void addInterceptor(int twin, Object interceptor) {
    lastInterceptors[twin] = interceptor;
  }

  /**
   * Pairs the twins' nth mocks of one class.
   *
   * @param isSharedSpy whether it runs the real code of a class that is meant to be shared
   */
  synchronized void addMock(int twin, Object object, Object settings, boolean isSharedSpy) {
    Mock own = new Mock(object, settings, lastInterceptors[twin]);
    lastInterceptors[twin] = null;
    (isSharedSpy ? sharedSpies : mocks).add(object);
    List<Mock> mine =
        mocksByType.computeIfAbsent(
            new Source(twin, 0, object.getClass()), source -> new ArrayList<>());
    List<Mock> theirs =
        mocksByType.getOrDefault(new Source(1 - twin, 0, object.getClass()), List.of());
    mine.add(own);
    if (theirs.size() >= mine.size()) {
      Mock other = theirs.get(mine.size() - 1);
      link(twin, other, own);
      link(1 - twin, own, other);
    }
  }

  private void link(int twin, Mock foreign, Mock own) {
    commonMocks.exclude(own.settings);
    if (foreign.interceptor != null && own.interceptor != null) {

      counterparts.get(twin).put(foreign.mock, own.mock);
      counterparts.get(twin).put(foreign.interceptor, own.interceptor);
    }
  }

  /** A shared instance holds the mocks of one twin, but each twin stubs and verifies its own. */
  synchronized Object ownMock(int twin, Object object) {
    return Objects.requireNonNullElse(counterparts.get(twin).get(object), object);
  }

  /** Forgets the objects of the second set-up, because both twins use those of the first. */
  synchronized void forgetPairs() {
    offers.clear();
    mocksByType.clear();
    counterparts.forEach(Map::clear);
  }

  synchronized boolean hasMocks() {
    return !mocks.isEmpty() || !sharedSpies.isEmpty();
  }

  /** Returns true if the test has used an instance that is meant to be shared. */
  synchronized boolean hasShared() {
    return !used.isEmpty();
  }

  /** Returns the classes of the instances that one twin got in place of its own. */
  synchronized List<String> replacedClasses() {
    return agreed.keySet().stream()
        .map(object -> object.getClass().getName())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the roots, given the fixtures that were created before the test. */
  synchronized Roots roots(List<WeakReference<Object>> earlierFixtures) {
    // Two spies of one original have the same parts, but different monitors. So they count as
    // mocks.
    List<Object> ends = new ArrayList<>(mocks);
    sharedSpies.stream()
        .filter(used::contains)
        .collect(Collectors.groupingBy(Object::getClass))
        .values()
        .stream()
        .filter(spies -> spies.size() > 1)
        .forEach(ends::addAll);
    List<Object> living =
        Stream.concat(fixtures.stream(), earlierFixtures.stream())
            .map(WeakReference::get)
            .filter(Objects::nonNull)
            .toList();
    return new Roots(List.copyOf(used), living, ends);
  }
}
