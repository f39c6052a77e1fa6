package dev.redflag.instrument.config;

import dev.redflag.happensbefore.HiddenState;
import dev.redflag.happensbefore.UnmodelledMethods;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.work.ToolPackages;
import dev.redflag.text.Excerpt;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides by its name what is woven into a class that is not of the JDK: where accesses are
 * checked, and where synchronization alone is tracked. The two are never confused: a class that is
 * excluded keeps its synchronization hooks, since a lost edge would be a false alarm elsewhere.
 */
public final class Scope {
  /** What is woven into a class. */
  public enum Verdict {
    /** Hooks at accesses and at synchronization. */
    WHOLE,
    /** Hooks at synchronization only: the class is excluded from checking. */
    SYNC_ONLY,
    /** Nothing. */
    UNTOUCHED
  }

  /** The package of the barrier that orders the tests' programs invisibly. */
  private static final String INVISIBLE = "dev.redflag.invisible.";

  /**
   * Mockito numbers the calls of all mocks under one global lock. As an edge, that lock would order
   * any two threads that call mocks, and hide the races between them.
   */
  private static final String MOCKITO_COUNTER = "org.mockito.internal.progress.SequenceNumber";

  /** Generated proxies: their fields are the generator's, their accesses nobody's code. */
  private static final NamePattern PROXIES =
      NamePattern.of(
          "*$$EnhancerBy*:*$$FastClassBy*:*$$KeyFactoryBy*:*$$SpringCGLIB*:*$HibernateProxy$*"
              + ":*$HibernateBasicProxy*:*_$$_jvst*:*_$$_javassist*:*$MockitoMock$*:*$ByteBuddy$*"
              + ":*$$_WeldClientProxy:*$Proxy$_$$_Weld*:*_ClientProxy:*$auxiliary$*"
              + ":*.GeneratedMethodAccessor*:*.GeneratedConstructorAccessor*"
              + ":*.GeneratedSerializationConstructorAccessor*");

  private final NamePattern includes;
  private final NamePattern excludes;
  private final boolean onlyProject;
  private final NamePattern unwatchedMethods;
  private final HiddenState hidden;
  private final UnmodelledMethods unmodelled;

  private Scope(
      NamePattern includes,
      NamePattern excludes,
      boolean onlyProject,
      NamePattern unwatchedMethods,
      HiddenState hidden,
      UnmodelledMethods unmodelled) {
    this.hidden = hidden;
    this.unmodelled = unmodelled;
    this.includes = includes;
    this.excludes = excludes;
    this.onlyProject = onlyProject;
    this.unwatchedMethods = unwatchedMethods;
  }

  /** The scope where the user says nothing. */
  public static Scope standard() {
    return of("", "");
  }

  /**
   * A scope by the user's patterns, {@code a.b.*:c.D}.
   *
   * @param includes the classes that are checked, test frameworks among them where they match;
   *     empty for all but those
   * @param excludes the classes that are not, whatever the includes say; may be empty
   */
  public static Scope of(String includes, String excludes) {
    return new Scope(
        NamePattern.of(includes),
        NamePattern.of(excludes),
        false,
        NamePattern.of(""),
        HiddenState.NONE,
        UnmodelledMethods.NONE);
  }

  /** This scope without the methods, {@code a.b.C.m} each, whose accesses are not to be checked. */
  public Scope withoutMethods(String methods) {
    return new Scope(includes, excludes, onlyProject, NamePattern.of(methods), hidden, unmodelled);
  }

  /**
   * This scope without the state that compilers and tools keep for themselves, and with a count of
   * the calls that may order threads and have no rule.
   */
  public Scope knowing(HiddenState of, UnmodelledMethods without) {
    return new Scope(includes, excludes, onlyProject, unwatchedMethods, of, without);
  }

  /** Returns the scope for the JDK classes that a {@link JdkScope} chooses. Only excludes apply. */
  public Scope forJdk() {
    return new Scope(
        NamePattern.of(""),
        excludes,
        false,
        unwatchedMethods,
        HiddenState.NONE,
        UnmodelledMethods.NONE);
  }

  /** Returns this scope without the classes of dependencies. */
  public Scope withoutDependencies() {
    return new Scope(includes, excludes, true, unwatchedMethods, hidden, unmodelled);
  }

  /** Returns this scope without any checked class. */
  public Scope excludingAll() {
    return new Scope(
        NamePattern.of(""), NamePattern.of("*"), false, unwatchedMethods, hidden, unmodelled);
  }

  NamePattern includes() {
    return includes;
  }

  NamePattern excludes() {
    return excludes;
  }

  /** The state that compilers and tools keep for themselves. */
  public HiddenState hidden() {
    return hidden;
  }

  /** The methods whose calls are counted. */
  public UnmodelledMethods unmodelled() {
    return unmodelled;
  }

  /** Whether a method's accesses are checked where its class's are. */
  public boolean watches(String className, String method) {
    return (unwatchedMethods.isEmpty() || !unwatchedMethods.matches(className + "." + method))
        && !hidden.hidesCode(className, method);
  }

  /**
   * The verdict on a class.
   *
   * @param className its binary name, with dots
   */
  public Verdict of(String className) {
    if (OwnPackages.contains(className)
        || className.startsWith(INVISIBLE)
        || className.equals(MOCKITO_COUNTER)) {
      return Verdict.UNTOUCHED;
    }
    boolean included =
        includes.isEmpty() ? !ToolPackages.isUnchecked(className) : includes.selects(className);
    boolean excluded = excludes.selects(className);
    return included && !excluded && !isProxy(className) ? Verdict.WHOLE : Verdict.SYNC_ONLY;
  }

  /** Returns the verdict on a class whose origin is known. */
  public Verdict of(String className, boolean isDependency) {
    Verdict byName = of(className);
    return (byName == Verdict.WHOLE && onlyProject && isDependency) ? Verdict.SYNC_ONLY : byName;
  }

  /** Returns a sentence for each of the user's patterns that has matched no class so far. */
  public List<String> unmatchedPatterns() {
    List<String> sentences = new ArrayList<>();
    for (String pattern : includes.unmatched()) {
      if (!pattern.equals("none")) { // the explicit request to check nothing
        sentences.add(unmatched("includes", pattern));
      }
    }
    for (String pattern : excludes.unmatched()) {
      sentences.add(unmatched("excludes", pattern));
    }
    return sentences;
  }

  private static String unmatched(String option, String pattern) {
    return "the pattern "
        + Excerpt.quoted(pattern)
        + " of option '"
        + option
        + "' matched no class outside the JDK.";
  }

  private static boolean isProxy(String className) {
    return PROXIES.matches(className) || isJdkProxy(className);
  }

  /** Whether the simple name is {@code $Proxy} and a number, as the JDK names its proxies. */
  private static boolean isJdkProxy(String className) {
    int at = className.lastIndexOf('.') + 1;
    int digits = at + "$Proxy".length();
    if (!className.startsWith("$Proxy", at) || digits == className.length()) {
      return false;
    }
    for (int i = digits; i < className.length(); i++) {
      if (className.charAt(i) < '0' || className.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }
}
