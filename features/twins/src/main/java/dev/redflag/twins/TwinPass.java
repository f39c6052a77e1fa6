package dev.redflag.twins;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.context.ClassRoles.ClassRole;
import dev.redflag.agent.context.CodeLocation;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.transform.Feature;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.config.NamePattern;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.twins.instrument.TwinWeaver;
import dev.redflag.twins.instrument.TwinWeaver.Role;
import dev.redflag.twins.roots.SettingSites;
import dev.redflag.twins.round.TwinLog;
import dev.redflag.twins.shared.CodeRoles;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Gives the project's classes, and a few of libraries, to the {@link TwinWeaver}. Callers have the
 * hooks off.
 */
record TwinPass(
    CodeRoles roles,
    ClassRoles classes,
    NamePattern declared,
    boolean meets,
    SettingSites settings,
    TwinLog log) {
  /** Returns true if a class gets hooks. A class that is generated at run time gets none. */
  private boolean concerns(ClassLoader loader, String className, ProtectionDomain domain) {
    String name = className.replace('.', '/');
    boolean isDeclared = declared.selects(className);
    ClassRole role = classes.of(className, domain, loader);
    return TwinWeaver.concernsLibrary(name)
        || (role != ClassRole.FRAMEWORK
            && (isDeclared || role != ClassRole.DEPENDENCY)
            && roles.readerOf(loader).canRead(name));
  }

  void requestHooks(Feature.Definition definition, ReceivedClass received) {
    String className = definition.className();
    ProtectionDomain domain = definition.domain();
    if (domain != null && concerns(definition.loader(), className, domain)) {
      boolean isTest =
          classes.of(className, domain) == ClassRole.TEST
              || ClassRoles.usesTestFramework(definition.bytes());
      Role role =
          TwinWeaver.concernsLibrary(received.reader.getClassName())
              ? Role.LIBRARY
              : roles.assign(className, isTest);
      CodeLocation location = classes.locationOf(domain);
      if (role == Role.MAIN && location.isProject() && location.path() != null) {
        roles.addMainRoot(location.path());
      }
      if (role == Role.MAIN) {
        settings.add(received.tree(), definition.loader());
        notePerCallClasses(received.tree());
      }
      TwinWeaver.weave(received, role, meets, roles.readerOf(definition.loader()));
    }
  }

  /** A constructor or a factory hands an object on. Other methods create one for their own work. */
  private void notePerCallClasses(ClassNode type) {
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode insn : method.instructions) {
        if (insn.getOpcode() == Opcodes.NEW
            && insn instanceof TypeInsnNode created
            && !created.desc.startsWith("java/")
            && !method.name.startsWith("<")
            && !method.desc.endsWith(")L" + created.desc + ';')) {
          log.addPerCallClass(created.desc.replace('/', '.'));
        }
      }
    }
  }

  /** Instruments the classes that were loaded before the first test with {@code @Twins}. */
  void applyToLoaded(Instrumentation instrumentation) {
    List<Class<?>> loaded = new ArrayList<>();
    for (Class<?> type : CodeOrigin.loadedClasses(instrumentation)) {
      ClassLoader loader = type.getClassLoader();
      if (instrumentation.isModifiableClass(type)
          && CodeOrigin.isProgram(type)
          && concerns(loader, type.getName(), type.getProtectionDomain())) {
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
