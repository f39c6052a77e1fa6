package dev.redflag.agent.context;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.analysis.finding.GeneratedNames;
import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.classfile.CodeOrigin;
import java.lang.instrument.Instrumentation;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the location and the class file of the program's classes by name. Nothing is looked up
 * before the first finding, and no class loader of the program is called, because the caller may
 * hold any of the program's locks. Not safe for use by several threads.
 */
final class ProgramClasses {
  /** Users end names in this way too, so it marks a class of Quarkus only if that has no file. */
  private static final String BEAN = "_Bean";

  private static final String SOURCE_LAUNCHER = "com.sun.tools.javac.launcher.";

  private final Instrumentation instrumentation;
  private final List<BuildLayout.Output> projectCode;

  /** The classes outside the JDK at the time of the last scan. */
  private final Map<String, WeakReference<Class<?>>> loaded = new HashMap<>();

  private final Map<String, Optional<CodeLocation>> locations = new HashMap<>();
  private final Map<String, SoftReference<ParsedClass>> parsed = new HashMap<>();
  private final Set<String> unreadable = new HashSet<>();
  private final Map<String, Set<String>> usedFields = new HashMap<>();
  private int scannedClasses;

  /** Whether the classes may have changed since the last scan. */
  private boolean stale = true;

  ProgramClasses(Instrumentation instrumentation, List<BuildLayout.Output> projectCode) {
    this.instrumentation = instrumentation;
    this.projectCode = new ArrayList<>(projectCode);
  }

  /** Allows one more scan of the loaded classes. Called once for each finding. */
  void expire() {
    stale = true;
  }

  /** Returns where a class was loaded from, or null if it is the JDK's or no longer loaded. */
  @Nullable CodeLocation locationOf(String className) {
    return locations
        .computeIfAbsent(className, name -> Optional.ofNullable(find(name)).map(this::locate))
        .orElse(null);
  }

  /** Returns the class file of a class, or null if it cannot be read. */
  @Nullable ParsedClass classFile(String className) {
    SoftReference<ParsedClass> kept = parsed.get(className);
    ParsedClass known = kept == null ? null : kept.get();
    if (known == null && !unreadable.contains(className)) {
      known = parse(className);
      if (known == null) {
        unreadable.add(className);
      } else {
        parsed.put(className, new SoftReference<>(known));
      }
    }
    return known;
  }

  /** Returns the qualified names of the fields that a class accesses, without keeping its code. */
  Set<String> fieldsUsedBy(String className) {
    return usedFields.computeIfAbsent(className, this::readUsedFields);
  }

  private Set<String> readUsedFields(String className) {
    Set<String> fields = new HashSet<>();
    ParsedClass type = parse(className);
    for (MethodNode method : type == null ? List.<MethodNode>of() : type.methods) {
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof FieldInsnNode access) {
          fields.add(access.owner.replace('/', '.') + '.' + access.name);
        }
      }
    }
    return fields;
  }

  /** Returns the names of the loaded classes in the package of a class. */
  List<String> loadedBeside(String className) {
    if (stale && CodeOrigin.loadedClasses(instrumentation).length != scannedClasses) {
      scan();
    }
    String prefix = className.substring(0, className.lastIndexOf('.') + 1);
    return loaded.keySet().stream()
        .filter(name -> name.startsWith(prefix) && name.indexOf('.', prefix.length()) < 0)
        .toList();
  }

  /** Returns true for a loaded class of the project. */
  boolean isOfProject(String className) {
    CodeLocation location = locationOf(className);
    return location != null && location.isProject();
  }

  /**
   * Returns the class for which a framework has generated a class, or else that class itself. A
   * user may write a name such as {@code Base_Subclass} too, so {@code Base} must exist.
   */
  String userClass(String className) {
    String user = GeneratedNames.userClass(className);
    if (className.endsWith(BEAN) && classFile(className) == null) {
      user = className.substring(0, className.length() - BEAN.length());
    }
    boolean isCertain = user.equals(className) || className.indexOf('$', user.length()) >= 0;
    return (isCertain || locationOf(user) != null) ? user : className;
  }

  /** Returns true if a framework has generated a field or method, or its whole class. */
  boolean isGenerated(String className, String member) {
    return GeneratedNames.isGeneratedMember(member)
        || GeneratedNames.isJdkProxy(className)
        || !userClass(className).equals(className);
  }

  /** Returns the superclass of a loaded class outside the JDK. */
  @Nullable String superclassOf(String className) {
    Class<?> type = find(className);
    Class<?> parent = type == null ? null : type.getSuperclass();
    return parent == null ? null : parent.getName();
  }

  /** Returns true if a loaded class outside the JDK is another one, or a subclass of it. */
  boolean extendsClass(@Nullable String className, String other) {
    return className != null
        && (className.equals(other) || extendsClass(superclassOf(className), other));
  }

  /** Returns true for a loaded enum, and for the class of one of its constants. */
  boolean isEnum(String className) {
    return extendsClass(className, Enum.class.getName());
  }

  private @Nullable Class<?> find(String className) {
    if (stale && !loaded.containsKey(className)) {
      scan();
    }
    WeakReference<Class<?>> reference = loaded.get(className);
    return reference == null ? null : reference.get();
  }

  private void scan() {
    stale = false;
    loaded.clear();
    Class<?>[] all = CodeOrigin.loadedClasses(instrumentation);
    for (Class<?> c : all) {
      if (CodeOrigin.isProgram(c) && !c.isArray() && !c.isHidden()) {
        loaded.putIfAbsent(c.getName(), new WeakReference<>(c));
      }
    }
    if (scannedClasses == 0) {
      projectCode.replaceAll(
          output ->
              new BuildLayout.Output(
                  CodeLocation.canonical(output.path().toFile()), output.module(), output.test()));
      Path jar = MainJar.find();
      if (jar != null) {
        projectCode.add(new BuildLayout.Output(jar, null, false));
      }
    }
    scannedClasses = all.length;
  }

  private CodeLocation locate(Class<?> c) {
    CodeLocation declared = CodeLocation.among(c.getProtectionDomain(), projectCode);
    return ClassSearch.isTrusted(declared, c.getClassLoader())
        ? declared
        : ClassSearch.locate(c.getName(), declared, projectCode);
  }

  private @Nullable ParsedClass parse(String className) {
    Class<?> c = find(className);
    if (c != null && c.getClassLoader().getClass().getName().startsWith(SOURCE_LAUNCHER)) {
      return ParsedClass.read(new ClassFiles.OfLoader(c.getClassLoader()), className);
    }
    CodeLocation location = locationOf(className);
    Path path = location == null ? null : location.path();
    return path == null ? null : ParsedClass.read(new ClassFiles.OfRoot(path.toFile()), className);
  }
}
