package dev.redflag.agent.mode.twins.roots;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.roles.MethodPurposes;
import dev.redflag.instrument.roles.MethodRole;
import dev.redflag.instrument.roles.SharedByDesign;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The loaded classes of the project, and what their files say. Callers have the hooks off. */
public final class MainCode {
  /**
   * A method of main code.
   *
   * @param isGlobal whether it is static, or belongs to a class that is meant to be shared
   * @param isForInitializers whether main code calls it only from static initializers
   */
  record Entry(MethodRole role, boolean isGlobal, boolean isPrivate, boolean isForInitializers) {}

  final CodeRoles roles;
  private final Supplier<Class<?>[]> classes;
  private final Map<StackTraceElement, Entry> entries = new ConcurrentHashMap<>();

  /** Creates the view, given what returns all loaded classes. */
  public MainCode(CodeRoles roles, Supplier<Class<?>[]> classes) {
    this.roles = roles;
    this.classes = classes;
  }

  /** Returns the classes of main code and of the tests, sorted by name. */
  List<Class<?>> projectClasses() {
    return Stream.of(classes.get())
        .filter(
            type ->
                type.getClassLoader() != null
                    && (roles.isMain(type.getName()) || roles.isTest(type.getName())))
        .sorted(Comparator.comparing(Class::getName))
        .toList();
  }

  /** Returns the objects in the static fields of the tests. */
  public List<Object> staticsOfTests() {
    return staticsOfTests(projectClasses());
  }

  List<Object> staticsOfTests(List<Class<?>> loaded) {
    return loaded.stream()
        .filter(type -> roles.isTest(type.getName()))
        .flatMap(type -> RootSearch.staticsOf(type).map(field -> field.valueIn(type)))
        .filter(Objects::nonNull)
        .toList();
  }

  /** Returns true if an application gives each request its own instance of a class. */
  boolean hasScopedProxy(Class<?> type) {
    return roles.isMain(type.getName())
        && roles.mainFiles.hasScopedProxy(
            Type.getInternalName(type), roles.readerOf(type.getClassLoader()));
  }

  Entry entryAt(StackTraceElement frame) {
    return entries.computeIfAbsent(frame, this::read);
  }

  private Entry read(StackTraceElement frame) {
    for (Class<?> type : classes.get()) {
      ClassLoader loader = type.getClassLoader();
      if (loader != null && type.getName().equals(frame.getClassName())) {
        SharedByDesign design = roles.readerOf(loader);
        String name = Type.getInternalName(type);
        MethodRole role =
            new MethodPurposes(new ClassFiles.OfLoader(loader), design.facts).of(frame);
        return new Entry(
            role,
            (role.access() & Opcodes.ACC_STATIC) != 0
                || roles.mainFiles.intentOf(name, design) != SharedByDesign.Intent.NONE,
            (role.access() & Opcodes.ACC_PRIVATE) != 0 && !frame.getMethodName().contains("$"),
            !role.isCalledByContainer()
                && roles.mainFiles.onlyInitializersCall(name, frame.getMethodName(), design));
      }
    }
    return new Entry(MethodRole.UNKNOWN, false, false, false);
  }
}
