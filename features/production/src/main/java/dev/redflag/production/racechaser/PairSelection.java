package dev.redflag.production.racechaser;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.run.Notice;
import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.runtime.litehb.LiteHbDetector;
import dev.redflag.production.runtime.litehb.NamedRoles;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.site.Binding;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.SiteBindings;
import dev.redflag.runtime.site.SiteName;
import dev.redflag.runtime.site.SitePair;
import dev.redflag.runtime.site.Sites;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The accesses of one pair, for a run that tracks all that synchronizes and checks nothing else. A
 * pair that names no accesses that can race is given up in a sentence, and nothing is checked.
 */
public final class PairSelection implements SiteSelection {
  private final SitePair pair;
  private final String detector;
  private final Consumer<String> says;

  /** Guarded by this, as all below. */
  private final NamedPair named;

  private final Set<AccessSite> selected = new HashSet<>();

  /** The accesses that cannot race or were not checked. */
  private final Set<AccessSite> excluded = new HashSet<>();

  private boolean over;

  private final OneKindRoles roles;

  /** Whether the writes of the first site are recorded, or its reads; null until it is loaded. */
  private Boolean firstWrites;

  /**
   * @param detector the detector's name, with what stands behind it
   * @param says is given a sentence where the pair is given up
   */
  public PairSelection(SitePair pair, String detector, Consumer<String> says) {
    this.pair = pair;
    this.detector = detector;
    this.says = says;
    this.named = new NamedPair(pair);
    this.roles = new OneKindRoles(pair);
  }

  @Override
  public Detector createDetector() {
    return new LiteHbDetector(detector, pair.first().kind() == null ? roles : new NamedRoles(pair));
  }

  @Override
  public boolean allowsJdkLibraries() {
    return false;
  }

  @Override
  public boolean concerns(String className) {
    return named.concerns(className);
  }

  @Override
  public synchronized Set<AccessSite> of(String className, List<AccessSite> accesses) {
    named.find(className, accesses);
    if (named.problem() != null) {
      giveUp(named.problem());
    }
    Set<AccessSite> of = new HashSet<>();
    if (over) {
      return of;
    }
    boolean checks = !detector.endsWith(LiteHbDetector.TRACKING_ONLY);
    if (firstWrites == null && !named.first().isEmpty()) {
      firstWrites = false;
      for (AccessSite site : named.first()) {
        firstWrites |= site.isWrite();
      }
      roles.chooseKind(firstWrites);
    }
    for (AccessSite site : accesses) {
      boolean isFirst = named.first().contains(site) && site.isWrite() == firstWrites;
      if ((isFirst && (checks || detector.startsWith(LiteHbDetector.LITE)))
          || (checks && named.second().contains(site))) {
        of.add(site);
      }
    }
    selected.addAll(of);
    return of;
  }

  @Override
  public synchronized boolean mayAccess(String field, String descriptor) {
    return named.isOfField(field, descriptor);
  }

  private void giveUp(String reason) {
    if (!over) {
      over = true;
      says.accept("the pair cannot be checked: " + reason + ".");
    }
  }

  /** The program ends: says what of the pair was never met, or cannot race. */
  @Override
  public synchronized void end() {
    excludeOtherKind();
    checkFields();
    SiteName ofJdk = isOfJdk(pair.first()) ? pair.first() : pair.second();
    if (!over && named.missing() != null && isOfJdk(ofJdk)) {
      giveUp(ofJdk.className() + " cannot be instrumented: " + NamedPair.OF_JDK);
    }
    if (!over && named.missing() != null) {
      says.accept(named.missing());
    }
  }

  /** Reports the reads of a first site of which only the writes were recorded. */
  private void excludeOtherKind() {
    for (AccessSite site : named.first()) {
      if (firstWrites != null && site.isWrite() != firstWrites && !over) {
        String advice = "use " + site.name() + " as the first site to check that access";
        if (!named.second().contains(site)) {
          excluded.add(site);
        }
        if (!named.conflictsWithout(excluded)) {
          giveUp("the first site both reads and writes; " + advice);
        } else if (!isAlsoWritten(site)) {
          RunNotices.add(
              Notice.Kind.WARNING,
              "only the writes of the first site were checked; " + advice + ".");
        }
      }
    }
  }

  /** In an update such as x++, the write conflicts with everything that the read conflicts with. */
  private boolean isAlsoWritten(AccessSite read) {
    for (AccessSite site : named.first()) {
      if (site.isWrite() && !read.isElement() && read.field().equals(site.field())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isOfJdk(SiteName site) {
    String file = site.className().replace('.', '/') + ".class";
    return ClassLoader.getPlatformClassLoader().getResource(file) != null;
  }

  private void checkFields() {
    for (AccessSite access : selected) {
      for (ClassRecord record : ClassRecords.classRecords(access.className())) {
        for (int number : Sites.sitesOf(record)) {
          checkField(access, number);
        }
      }
    }
  }

  private void checkField(AccessSite access, int number) {
    Site site = Sites.site(number);
    if (access.isElement()
        || site.index() != access.index()
        || !site.method().equals(access.method())
        || !access.field().equals(site.field())) {
      return;
    }
    Binding b = SiteBindings.binding(number);
    if (b != null && b.field != null && (b.field.isVolatile() || b.field.isFinal())) {
      excluded.add(access);
      if (named.conflictsWithout(excluded)) {
        return;
      }
      giveUp(
          access.name()
              + " cannot race: "
              + b.declaringName
              + "."
              + b.field.name()
              + (b.field.isVolatile() ? " is volatile" : " is final"));
    }
  }
}
