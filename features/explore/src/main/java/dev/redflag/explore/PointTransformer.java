package dev.redflag.explore;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.transform.Feature;
import dev.redflag.analysis.run.Notice;
import dev.redflag.explore.instrument.Declarations;
import dev.redflag.explore.instrument.ExploreWeaver;
import dev.redflag.explore.instrument.ExploreWeaver.Role;
import dev.redflag.explore.program.ScheduleLoader;
import dev.redflag.explore.story.ProjectCode;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.work.ToolPackages;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Passes classes to the {@link ExploreWeaver}: the JDK's as a transformer, and others as a feature.
 */
final class PointTransformer implements ClassFileTransformer, Feature {

  /** The classes whose synchronized methods can no longer be rewritten. */
  private final Set<Class<?>> loadedBefore = new HashSet<>();

  private final ProjectCode project;
  private final boolean weakMemory;
  private final Scope scope = Scope.standard();
  private final Declarations ofJdk = new Declarations(ClassLoader.getPlatformClassLoader());
  private final Map<ClassLoader, Declarations> declarations =
      Collections.synchronizedMap(new WeakHashMap<>());

  PointTransformer(ProjectCode project, boolean weakMemory) {
    this.project = project;
    this.weakMemory = weakMemory;
  }

  /** Notes the classes that are loaded already, and loads those that every later call needs. */
  void prepare(Class<?>[] loaded) {
    Collections.addAll(loadedBefore, loaded);
    transform(Object.class.getModule(), null, "java/lang/Object", null, null, new byte[0]);
    ExploreWeaver.concernsJdk("java/util/List", new byte[0]);
  }

  @Override
  public byte @Nullable [] transform(
      Module module,
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    if (name == null
        || !CodeOrigin.isJdk(name, module, loader)
        || !ExploreWeaver.concernsJdk(name, bytes)) {
      return null;
    }
    ThreadState state = Threads.current();
    boolean outer = state.enterRuntime();
    try {
      return ExploreWeaver.weaveJdk(bytes, ofJdk);
    } catch (RuntimeException | LinkageError e) {
      report(Notice.Kind.INCOMPLETE, name.replace('/', '.'), e);
      return null;
    } finally {
      state.inRuntime = outer;
    }
  }

  @Override
  public void requestHooks(Definition definition, ReceivedClass received) {
    String className = definition.className();
    ClassLoader loader = definition.loader();
    if (loadedBefore.contains(definition.redefined())) {
      return;
    } else if (loader instanceof ScheduleLoader again) {
      loader = again.original();
    } else {
      ScheduleLoader.onDefinition(loader, className);
    }
    // The threads of a runner are outside control, and measure the real duration of each test.
    if (OwnPackages.contains(className) || ToolPackages.RUNNERS.match(className)) {
      return;
    }
    Declarations known = declarations.get(loader);
    if (known == null) {
      known = new Declarations(loader);
      declarations.put(loader, known);
    }
    Role wanted = project.roleOf(className, definition.domain());
    // The detector sees a framework synchronize, so the memory model needs nothing from it.
    boolean concernsModel = weakMemory && scope.of(className) != Scope.Verdict.SYNC_ONLY;
    Role role = ExploreWeaver.weave(received, wanted, known, concernsModel);
    if (role != wanted && role == Role.FRAMEWORK) {
      RunNotices.add(
          Notice.Kind.WARNING,
          className + " has no scheduling points, because a method would become too large.");
    }
  }

  @Override
  public boolean reloadsClasses(ClassLoader loader) {
    return loader instanceof ScheduleLoader;
  }

  @Override
  public void reportFailure(String className, Throwable error) {
    report(Notice.Kind.WARNING, className, error);
  }

  private static void report(Notice.Kind kind, String className, Throwable error) {
    RunNotices.add(kind, "the scheduler cannot control " + className + ": " + error + ".");
  }
}
