package dev.redflag.agent.transform;

import dev.redflag.instrument.Instrumenter;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.JdkScope;
import dev.redflag.instrument.config.JdkScope.Choice;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.jdk.JdkWeaver;
import dev.redflag.instrument.library.VectorCallWeaver;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import java.lang.instrument.Instrumentation;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Instruments the JDK classes that a {@link JdkScope} chooses, and reports each class that an
 * include pattern names but that cannot be instrumented.
 */
@NullMarked
public final class JdkLibraries {
  private final Scope scope;
  private final JdkScope jdkScope;
  private final JdkWeaver model;
  private final Coverage coverage;

  /** The default libraries do not count as checked classes, and their gaps cause no warning. */
  private final Coverage ofDefaults = new Coverage();

  private final Coverage ofRefused;

  private final Instrumenter defaults;
  private final Instrumenter named;

  /** The named classes that were instrumented or refused. Guarded by itself. */
  private final Set<String> handled = new HashSet<>();

  /**
   * Prepares the instrumentation.
   *
   * @param model instruments the JDK classes that have rules
   * @param warnings receives a sentence for the first class that is refused for each reason
   * @param instrumenters creates an instrumenter like that of the application's classes
   */
  public JdkLibraries(
      Scope scope,
      JdkWeaver model,
      Coverage coverage,
      Consumer<String> warnings,
      BiFunction<Scope, Coverage, Instrumenter> instrumenters) {
    this.scope = scope;
    this.jdkScope = new JdkScope(scope);
    this.model = model;
    this.coverage = coverage;
    this.ofRefused = new Coverage(sentence -> warnings.accept(sentence + "."));
    this.defaults = instrumenters.apply(scope.forJdk(), ofDefaults);
    this.named = instrumenters.apply(scope.forJdk(), coverage);
  }

  /** Returns true if a JDK class should be passed to {@link #weave}. */
  boolean concerns(Module module, String internalName) {
    return choose(module, internalName) != Choice.NONE && refusal(module, internalName) == null;
  }

  /** Returns true if a JDK class that was loaded before the agent should be retransformed. */
  boolean concernsLoaded(Class<?> c) {
    return !isBase(c.getModule()) && concerns(c.getModule(), c.getName().replace('.', '/'));
  }

  /** Returns the instrumented class, or null if it stays as it is. */
  byte @Nullable [] weave(
      Module module,
      @Nullable ClassLoader loader,
      String internalName,
      @Nullable Class<?> redefined,
      byte[] bytes) {
    String className = internalName.replace('/', '.');
    if (redefined != null
        && isBase(module)
        && ClassRecords.classRecord(className, loader) == null) {
      return null;
    }
    boolean isNamed = choose(module, internalName) == Choice.NAMED;
    if (isNamed) {
      markHandled(className);
    }
    byte[] woven =
        (isNamed ? named : defaults)
            .instrument(loader, internalName, redefined, redefined == null, bytes);
    ClassRecord record = ClassRecords.classRecord(className, loader);
    if (woven != null
        && record != null
        && JdkScope.isSwingModel(className)
        && scope.forJdk().of(className) == Scope.Verdict.WHOLE) {
      return VectorCallWeaver.weave(record, woven);
    }
    return woven;
  }

  /** Adds what was not checked to the coverage. Called once, before the final report. */
  public void reportGaps(Instrumentation instrumentation) {
    reportRefused(instrumentation);
    coverage.addGapsOf(ofRefused);
    coverage.addGapsOf(ofDefaults);
  }

  /** Reports each loaded class that an include pattern names and that is not instrumented. */
  public void reportRefused(Instrumentation instrumentation) {
    if (!jdkScope.namesClasses()) {
      return;
    }
    for (Class<?> c : CodeOrigin.loadedClasses(instrumentation)) {
      String name = c.getName().replace('.', '/');
      if (c.isArray()
          || c.isHidden()
          || !CodeOrigin.isJdk(name, c.getModule(), c.getClassLoader())
          || choose(c.getModule(), name) != Choice.NAMED) {
        continue;
      }
      if (markHandled(c.getName())) {
        ofRefused.untouched(
            c.getName(),
            Objects.requireNonNullElse(
                refusal(c.getModule(), name),
                "the JVM or the agent loaded it before it could be instrumented"));
      }
    }
  }

  /** Returns true if the class was not handled before. The pattern that names it counts as used. */
  private boolean markHandled(String className) {
    scope.of(className);
    synchronized (handled) {
      return handled.add(className);
    }
  }

  private Choice choose(Module module, String internalName) {
    return module.isNamed()
        ? jdkScope.choose(module.getName(), internalName.replace('/', '.'))
        : Choice.NONE;
  }

  private @Nullable String refusal(Module module, String internalName) {
    if (JdkScope.isFoundation(module.getName(), internalName.replace('/', '.'))) {
      return "Redflag itself runs on this package of the JDK; calls on its collections and other modelled objects are checked in the caller";
    }
    return HookTransformer.concerns(model, internalName)
        ? "built-in rules replace its internal synchronization, so its accesses would be false positives"
        : null;
  }

  private static boolean isBase(Module module) {
    return module.equals(Object.class.getModule());
  }
}
