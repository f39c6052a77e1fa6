package dev.redflag.agent.context;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.transform.CodeOrigin;
import dev.redflag.instrument.classfile.ClassFiles;
import java.lang.instrument.Instrumentation;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * Finds the location and the class file of the program's classes by name. Nothing is looked up
 * before the first finding, and no class loader of the program is called, because the caller may
 * hold any of the program's locks. Not safe for use by several threads.
 */
final class ProgramClasses {
  private static final int PARSED_CLASSES = 32;
  private static final String SOURCE_LAUNCHER = "com.sun.tools.javac.launcher.";

  private final Instrumentation instrumentation;
  private final List<BuildLayout.Output> projectCode;

  /** The classes outside the JDK at the time of the last scan. */
  private final Map<String, WeakReference<Class<?>>> loaded = new HashMap<>();

  private final Map<String, Optional<CodeLocation>> locations = new HashMap<>();
  private final Map<String, Optional<ClassNode>> parsed = new LinkedHashMap<>(16, 0.75f, true);
  private boolean scanned;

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
    Optional<CodeLocation> known = locations.get(className);
    if (known == null) {
      Class<?> c = find(className);
      known = c == null ? Optional.empty() : Optional.of(locate(c));
      locations.put(className, known);
    }
    return known.orElse(null);
  }

  /** Returns the class file of a class, or null if it cannot be read. */
  @Nullable ClassNode classFile(String className) {
    Optional<ClassNode> known = parsed.get(className);
    if (known == null) {
      known = Optional.ofNullable(parse(className));
      parsed.put(className, known);
      if (parsed.size() > PARSED_CLASSES) {
        parsed.remove(parsed.keySet().iterator().next());
      }
    }
    return known.orElse(null);
  }

  /** Returns the names of the loaded classes in the package of a class. */
  List<String> loadedBeside(String className) {
    if (stale) {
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
    for (Class<?> c : instrumentation.getAllLoadedClasses()) {
      if (!c.isArray() && !c.isHidden() && CodeOrigin.isProgram(c)) {
        loaded.putIfAbsent(c.getName(), new WeakReference<>(c));
      }
    }
    if (!scanned) {
      scanned = true;
      projectCode.replaceAll(
          output ->
              new BuildLayout.Output(
                  CodeLocation.canonical(output.path().toFile()), output.module(), output.test()));
      Path jar = MainJar.find();
      if (jar != null) {
        projectCode.add(new BuildLayout.Output(jar, null, false));
      }
    }
  }

  private CodeLocation locate(Class<?> c) {
    return CodeLocation.among(c.getProtectionDomain(), projectCode);
  }

  private @Nullable ClassNode parse(String className) {
    String name = className.replace('.', '/');
    Class<?> c = find(className);
    if (c != null && c.getClassLoader().getClass().getName().startsWith(SOURCE_LAUNCHER)) {
      return new ClassFiles.OfLoader(c.getClassLoader()).parse(name, ClassReader.SKIP_FRAMES);
    }
    CodeLocation location = locationOf(className);
    Path path = location == null ? null : location.path();
    return path == null
        ? null
        : new ClassFiles.OfRoot(path.toFile()).parse(name, ClassReader.SKIP_FRAMES);
  }
}
