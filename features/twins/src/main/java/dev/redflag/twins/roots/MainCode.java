package dev.redflag.twins.roots;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.roles.MethodPurposes;
import dev.redflag.instrument.roles.MethodRole;
import dev.redflag.instrument.roles.MethodRole.Purpose;
import dev.redflag.instrument.roles.SharedByDesign;
import dev.redflag.twins.shared.CodeRoles;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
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
   * @param hasOnlySerialCallers whether main code calls it only from static initializers, lifecycle
   *     callbacks and tasks
   */
  record Entry(
      MethodRole role, boolean isGlobal, boolean isPrivate, boolean hasOnlySerialCallers) {}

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
        MethodPurposes purposes = new MethodPurposes(new ClassFiles.OfLoader(loader), design.facts);
        MethodRole role = purposes.of(frame);
        Function<CodeSymbol, MethodRole> roleOf =
            method ->
                method.name().isEmpty()
                    ? MethodRole.UNKNOWN
                    : purposes.of(new StackTraceElement(method.owner(), method.name(), null, -1));
        Set<CodeSymbol> starts =
            roles.mainFiles.startsOfCalls(
                name,
                frame.getMethodName(),
                design,
                method -> roleOf.apply(method).isCalledByContainer());
        List<MethodRole> overlapping =
            starts.stream()
                .filter(method -> !method.name().equals("<clinit>"))
                .map(roleOf)
                .filter(start -> !runsAlone(start))
                .toList();
        return new Entry(
            frame.getMethodName().equals("<init>") ? role : withCallers(role, overlapping),
            (role.access() & Opcodes.ACC_STATIC) != 0
                || roles.mainFiles.intentOf(name, design) != SharedByDesign.Intent.NONE,
            (role.access() & Opcodes.ACC_PRIVATE) != 0 && !frame.getMethodName().contains("$"),
            !role.isCalledByContainer() && !starts.isEmpty() && overlapping.isEmpty());
      }
    }
    return new Entry(MethodRole.UNKNOWN, false, false, false);
  }

  /** Returns true if a container never runs a method beside itself. */
  private static boolean runsAlone(MethodRole role) {
    return role.purpose() == Purpose.SERIAL || role.purpose() == Purpose.LIFECYCLE;
  }

  /** A task or a callback does overlap itself if operations call it too. */
  private static MethodRole withCallers(MethodRole role, List<MethodRole> overlapping) {
    if (!runsAlone(role) || overlapping.isEmpty()) {
      return role;
    }
    boolean isCertain = overlapping.stream().anyMatch(MethodRole::isCalledByContainer);
    return new MethodRole(
        isCertain ? Purpose.OPERATION : Purpose.MAYBE_LIFECYCLE,
        role.guard(),
        role.facts(),
        role.access());
  }
}
