package dev.redflag.agent.context;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.runtime.site.ClassRecords;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Looks up the JDK classes on the stack of a race. Not safe for use by several threads. */
final class JdkClasses {
  static final String DOCUMENT = "org.w3c.dom.Document";

  private static final Set<String> DOM_TYPES =
      Set.of("org.w3c.dom.Node", "org.w3c.dom.NodeList", "org.w3c.dom.NamedNodeMap");

  private static final Set<String> ENGINE_PACKAGES =
      Set.of(
          "com.sun.org.apache.xerces.internal.parsers",
          "com.sun.org.apache.xerces.internal.impl",
          "com.sun.org.apache.xpath.internal.axes");

  private final Map<String, Optional<Class<?>>> classes = new HashMap<>();
  private final Map<String, Optional<ParsedClass>> parsed = new HashMap<>();
  private final Map<List<Object>, Boolean> staticReceivers = new HashMap<>();

  /** Returns true if a frame runs the JDK's code, which includes compiled stylesheets. */
  boolean isJdk(StackTraceElement frame) {
    String module = frame.getModuleName();
    return module == null
        ? checkedClass(frame.getClassName()) != null
        : (module.startsWith("java.") || module.startsWith("jdk."));
  }

  /** Returns the JDK class of this name if it is instrumented like an application class. */
  @Nullable Class<?> checkedClass(String name) {
    return classes.computeIfAbsent(name, JdkClasses::findChecked).orElse(null);
  }

  private static Optional<Class<?>> findChecked(String name) {
    ClassLoader platform = ClassLoader.getPlatformClassLoader();
    if (ClassRecords.classRecord(name, null) == null
        && ClassRecords.classRecord(name, platform) == null) {
      return Optional.empty();
    }
    return Optional.ofNullable(ProgramCode.jdkClass(name));
  }

  /**
   * Returns true if a frame of an instrumented class calls a method on an object from a static
   * field.
   */
  boolean callsStaticObject(StackTraceElement frame, String method) {
    return staticReceivers.computeIfAbsent(
        List.of(frame, method),
        key -> {
          HolderSearch.Holder holder =
              new HolderSearch(classFile(frame.getClassName()), frame).ofReceiver(method);
          return holder != null && holder.isStatic();
        });
  }

  /** Returns true if a frame of an instrumented class accesses an array from a static field. */
  boolean usesStaticArray(StackTraceElement frame, boolean write, String arrayType) {
    HolderSearch.Holder holder =
        new HolderSearch(classFile(frame.getClassName()), frame).ofElement(write, arrayType);
    return holder != null && holder.isStatic();
  }

  /** If the class cannot be read, the race counts as the program's. */
  private @Nullable ParsedClass classFile(String name) {
    Class<?> c = checkedClass(name);
    if (c == null) {
      return null;
    }
    ClassFiles module =
        path -> {
          try (InputStream in = c.getModule().getResourceAsStream(path)) {
            return in == null ? null : in.readAllBytes();
          }
        };
    return parsed
        .computeIfAbsent(name, key -> Optional.ofNullable(ParsedClass.read(module, key)))
        .orElse(null);
  }

  /** Returns true if a class is part of a DOM tree. */
  static boolean isDom(Class<?> c) {
    return DOM_TYPES.contains(c.getName())
        || (c.getSuperclass() != null && isDom(c.getSuperclass()))
        || Arrays.stream(c.getInterfaces()).anyMatch(JdkClasses::isDom);
  }

  /**
   * Returns true if a class of {@code java.xml} holds the state of one parser, validator or
   * expression. Other internal classes, such as grammars and caches, are shared by objects that the
   * program takes to be independent.
   */
  static boolean isEngine(Class<?> c) {
    return ENGINE_PACKAGES.contains(c.getPackageName())
        || c.getSimpleName().equals("XMLSchemaValidator");
  }

  /** Returns the name of the public type by which a program knows the instances of a class. */
  static String publicType(Class<?> c) {
    if (isDom(c)) {
      return DOCUMENT;
    }
    for (Class<?> k = c; k != null && k != Object.class; k = k.getSuperclass()) {
      if (isPublic(k)) {
        return k.getName();
      }
    }
    for (Class<?> k = c; k != null; k = k.getSuperclass()) {
      for (Class<?> i : k.getInterfaces()) {
        if (isPublic(i) && i.getModule().equals(c.getModule())) {
          return i.getName();
        }
      }
    }
    return c.getName();
  }

  private static boolean isPublic(Class<?> c) {
    return Modifier.isPublic(c.getModifiers()) && c.getModule().isExported(c.getPackageName());
  }
}
