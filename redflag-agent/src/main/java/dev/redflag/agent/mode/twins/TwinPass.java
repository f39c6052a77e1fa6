package dev.redflag.agent.mode.twins;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.agent.mode.twins.roots.CodeRoles;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.transform.CodeOrigin;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.mode.twins.TwinWeaver;
import dev.redflag.instrument.mode.twins.TwinWeaver.Role;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;

/**
 * Gives the project's classes, and a few of libraries, to the {@link TwinWeaver}. Callers have the
 * hooks off.
 */
record TwinPass(CodeRoles roles, Scope scope, boolean meets) {
  /** Returns true if a class gets hooks. A class that is generated at run time gets none. */
  boolean concerns(
      Module module, @Nullable ClassLoader loader, String name, @Nullable ProtectionDomain domain) {
    if (loader == null
        || domain == null
        || loader instanceof AgentLoader
        || CodeOrigin.isJdk(name, module, loader)) {
      return false;
    }
    String className = name.replace('/', '.');
    return TwinWeaver.concernsLibrary(name)
        || (roles.concerns(className, loader, domain)
            && scope.of(className) == Scope.Verdict.WHOLE
            && roles.readerOf(loader).canRead(name));
  }

  /** Returns a class with its hooks, or null if they do not fit. */
  byte @Nullable [] weave(ClassLoader loader, String name, ProtectionDomain domain, byte[] bytes) {
    String className = name.replace('/', '.');
    Role role =
        TwinWeaver.concernsLibrary(name) ? Role.LIBRARY : roles.assign(className, domain, bytes);
    try {
      return TwinWeaver.weave(bytes, role, meets, roles.readerOf(loader), roles.setters());
    } catch (MethodTooLargeException | ClassTooLargeException | IllegalArgumentException e) {
      RunNotices.add(
          Notice.Kind.WARNING,
          "twins are not kept in step in "
              + className
              + " ("
              + e.getMessage()
              + "), so a race there may be missed.");
      return null;
    }
  }

  /** Instruments the classes that were loaded before the first test with {@code @Twins}. */
  void applyToLoaded(Instrumentation instrumentation) {
    List<Class<?>> loaded = new ArrayList<>();
    for (Class<?> type : instrumentation.getAllLoadedClasses()) {
      if (instrumentation.isModifiableClass(type)
          && concerns(
              type.getModule(),
              type.getClassLoader(),
              type.getName().replace('.', '/'),
              type.getProtectionDomain())) {
        loaded.add(type);
      }
    }
    // An outer class comes first, because it decides the role of its inner classes.
    loaded.sort(Comparator.comparing(Class::getName));
    if (!tryRetransform(instrumentation, loaded)) {
      for (Class<?> type : loaded) {
        if (!tryRetransform(instrumentation, List.of(type))) {
          RunNotices.add(
              Notice.Kind.WARNING,
              type.getName()
                  + " could not be instrumented for twins, so a race there may be missed.");
        }
      }
    }
  }

  private static boolean tryRetransform(Instrumentation instrumentation, List<Class<?>> types) {
    try {
      instrumentation.retransformClasses(types.toArray(new Class<?>[0]));
      return true;
    } catch (UnmodifiableClassException
        | UnsupportedOperationException
        | LinkageError
        | InternalError e) {
      return false;
    }
  }
}
