package dev.redflag.agent.mode.explore;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.agent.mode.explore.program.ScheduleLoader;
import dev.redflag.agent.mode.explore.story.ProjectCode;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.transform.CodeOrigin;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.mode.explore.Declarations;
import dev.redflag.instrument.mode.explore.ExploreWeaver;
import dev.redflag.instrument.mode.explore.ExploreWeaver.Role;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** Passes either the JDK's classes or all others to the {@link ExploreWeaver}. */
final class PointTransformer implements ClassFileTransformer {
  /** Their threads are outside control, and they measure the real duration of each test. */
  private static final Prefixes BUILD_TOOLS =
      Prefixes.of(
          "org/apache/maven/surefire/", "org/gradle/", "worker/org/gradle/", "com/intellij/");

  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  private record Woven(byte[] original, byte @Nullable [] result) {}

  private final boolean forJdk;
  private final Set<Class<?>> loadedBefore;
  private final ProjectCode project;
  private final boolean weakMemory;
  private final Scope scope = Scope.standard();
  private final Declarations ofJdk = new Declarations(ClassLoader.getPlatformClassLoader());
  private final Map<ClassLoader, Declarations> declarations =
      Collections.synchronizedMap(new WeakHashMap<>());

  /** By name, the classes that each schedule of a program loads again. */
  private final Map<String, Woven> reloaded = Collections.synchronizedMap(new HashMap<>());

  /**
   * Creates a transformer.
   *
   * @param loadedBefore the classes whose synchronized methods can no longer be rewritten
   */
  PointTransformer(
      boolean forJdk, Set<Class<?>> loadedBefore, ProjectCode project, boolean weakMemory) {
    this.weakMemory = weakMemory;
    this.project = project;
    this.forJdk = forJdk;
    this.loadedBefore = loadedBefore;
    // Loads what every later call needs: a transformer must not load classes for each class.
    transform(Object.class.getModule(), null, "java/lang/Object", null, null, new byte[0]);
    ExploreWeaver.concernsJdk("java/util/List", new byte[0]);
  }

  @Override
  public byte @Nullable [] transform(
      Module module,
      @Nullable ClassLoader loader,
      @Nullable String given,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    String name = CodeOrigin.nameOf(given, loader, bytes);
    if (name == null
        || loader instanceof AgentLoader
        || CodeOrigin.isJdk(name, module, loader) != forJdk
        || (forJdk && !ExploreWeaver.concernsJdk(name, bytes))) {
      return null;
    }
    ThreadState state = Threads.current();
    boolean outer = state.enterRuntime();
    try {
      if (forJdk) {
        return ExploreWeaver.weave(bytes, Role.JDK, ofJdk, false);
      }
      boolean skips = redefined != null && loadedBefore.contains(redefined);
      return (skips || loader == null) ? null : weaveOrReuse(loader, name, domain, bytes);
    } catch (RuntimeException | LinkageError e) {
      RunNotices.add(
          forJdk ? Notice.Kind.INCOMPLETE : Notice.Kind.WARNING,
          "the scheduler cannot control " + name.replace('/', '.') + ": " + e + ".");
      return null;
    } finally {
      state.inRuntime = outer;
    }
  }

  private byte @Nullable [] weaveOrReuse(
      ClassLoader loader, String name, @Nullable ProtectionDomain domain, byte[] bytes) {
    if (!(loader instanceof ScheduleLoader again)) {
      ScheduleLoader.onDefinition(loader, name.replace('/', '.'));
      return weave(loader, name, domain, bytes);
    }
    Woven woven = reloaded.get(name);
    if (woven == null || !Arrays.equals(woven.original, bytes)) {
      woven = new Woven(bytes, weave(again.original(), name, domain, bytes));
      reloaded.put(name, woven);
    }
    return woven.result;
  }

  private byte @Nullable [] weave(
      ClassLoader loader, String name, @Nullable ProtectionDomain domain, byte[] bytes) {
    String className = name.replace('/', '.');
    if (OwnPackages.contains(className) || BUILD_TOOLS.match(name)) {
      return null;
    }
    Declarations known = declarations.get(loader);
    if (known == null) {
      known = new Declarations(loader);
      declarations.put(loader, known);
    }
    boolean hasPoints = scope.of(className) == Scope.Verdict.WHOLE;
    return weave(
        className, bytes, hasPoints ? project.roleOf(className, domain) : Role.FRAMEWORK, known);
  }

  private byte @Nullable [] weave(String className, byte[] bytes, Role role, Declarations known) {
    try {
      // The detector sees a framework synchronize, so the memory model needs nothing from it.
      Scope.Verdict verdict = scope.of(className);
      boolean concernsModel = verdict == Scope.Verdict.WHOLE || verdict == Scope.Verdict.UNTOUCHED;
      return ExploreWeaver.weave(bytes, role, known, weakMemory && concernsModel);
    } catch (ExploreWeaver.TooLargeException e) {
      Role reduced = ExploreWeaver.reduced(role);
      if (reduced == null) {
        throw e;
      } else if (reduced == Role.FRAMEWORK) {
        RunNotices.add(
            Notice.Kind.WARNING,
            className + " has no scheduling points, because a method would become too large.");
      }
      return weave(className, bytes, reduced, known);
    }
  }
}
