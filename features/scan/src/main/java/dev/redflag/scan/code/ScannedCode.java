package dev.redflag.scan.code;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.effects.CodeSymbol;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/** All scanned classes. It resolves symbols; those of missing classes resolve to nothing. */
public final class ScannedCode implements ClassFiles {
  private static final int MAX_INHERITANCE = 200;

  /** A call with more possible targets says too little about any of them. */
  private static final int MAX_TARGETS = 3;

  /** Only its callers show that a setter is part of an operation, so more of them are followed. */
  private static final int MAX_SETTERS = 32;

  private final Map<String, ScannedClass> classes = new LinkedHashMap<>();
  private final List<String> skipped;
  private final ClassFiles libraries;
  private final Map<String, Set<ScannedClass>> ancestors = new HashMap<>();
  private final Map<String, List<ScannedClass>> implementations = new HashMap<>();
  private final Map<CodeSymbol, List<ScannedMethod>> targets = new HashMap<>();

  ScannedCode(Map<String, ScannedClass> read, List<String> skipped, ClassFiles libraries) {
    this.skipped = skipped;
    this.libraries = libraries;
    for (ScannedClass type : read.values()) {
      Set<ScannedClass> found = new LinkedHashSet<>();
      if (!tryCollect(type, read, found, new HashSet<>())) {
        skipped.add(
            type
                + ": its supertypes form a cycle, or exceed the limit of "
                + MAX_INHERITANCE
                + " levels");
        continue;
      }
      classes.put(type.name, type);
      ancestors.put(type.name, found);
      if (!type.is(Opcodes.ACC_ABSTRACT)) {
        found.forEach(
            above ->
                implementations.computeIfAbsent(above.name, key -> new ArrayList<>()).add(type));
      }
    }
  }

  private static boolean tryCollect(
      ScannedClass type,
      Map<String, ScannedClass> all,
      Set<ScannedClass> found,
      Set<ScannedClass> below) {
    if (!found.add(type)) {
      return !below.contains(type);
    }
    below.add(type);
    for (String name : type.supertypes) {
      ScannedClass above = all.get(name);
      if (above != null
          && (below.size() > MAX_INHERITANCE || !tryCollect(above, all, found, below))) {
        return false;
      }
    }
    below.remove(type);
    return true;
  }

  /** Returns the classes, sorted by name. */
  public Collection<ScannedClass> classes() {
    return classes.values();
  }

  /** Returns the files and methods that could not be read, each with the reason. */
  public List<String> skipped() {
    return skipped;
  }

  /** Returns the class with an internal name. */
  public @Nullable ScannedClass find(String name) {
    return classes.get(name);
  }

  @Override
  public byte @Nullable [] read(String path) throws IOException {
    ScannedClass type = find(path.substring(0, path.length() - ".class".length()));
    return type == null ? libraries.read(path) : type.bytes;
  }

  /** Parses a class without its line numbers, which only the steps need. */
  @Override
  public @Nullable ClassNode parse(String name, int flags) {
    return ClassFiles.super.parse(name, flags | ClassReader.SKIP_DEBUG);
  }

  /** Returns a class, its superclasses and then its interfaces, as far as they were scanned. */
  public Set<ScannedClass> ancestors(String name) {
    return ancestors.getOrDefault(name, Set.of());
  }

  /** Returns true if the name of a class's supertype matches, whether or not that was scanned. */
  boolean inherits(ScannedClass type, Predicate<String> names) {
    return ancestors(type.name).stream()
        .flatMap(above -> above.supertypes.stream())
        .anyMatch(names);
  }

  /** Returns the first class that was not scanned among a class and its superclasses. */
  public String externalBase(String name) {
    ScannedClass type = find(name);
    return type == null ? name : externalBase(type.supertypes.get(0));
  }

  /** Resolves a field. */
  public @Nullable ScannedField field(CodeSymbol symbol) {
    for (ScannedClass type : ancestors(symbol.owner())) {
      ScannedField field = type.fields.get(symbol.name());
      if (field != null) {
        return field;
      }
    }
    return null;
  }

  /** Returns the code that a call runs on a receiver of exactly this class. */
  public @Nullable ScannedMethod method(String receiver, CodeSymbol call) {
    String signature = call.signature();
    for (ScannedClass type : ancestors(receiver)) {
      ScannedMethod method = type.methods.get(signature);
      if (method != null && !method.is(Opcodes.ACC_ABSTRACT)) {
        return method;
      }
    }
    return null;
  }

  /** Returns the method that a call names or, if that is abstract, its few implementations. */
  public List<ScannedMethod> targets(CodeSymbol call) {
    List<ScannedMethod> known = targets.get(call);
    return known != null ? known : targets.computeIfAbsent(call, this::findTargets);
  }

  private List<ScannedMethod> findTargets(CodeSymbol call) {
    int most = call.name().startsWith("set") ? MAX_SETTERS : MAX_TARGETS;
    ScannedMethod named = method(call.owner(), call);
    List<ScannedMethod> found =
        named != null
            ? List.of(named)
            : implementations.getOrDefault(call.owner(), List.of()).stream()
                .map(type -> method(type.name, call))
                .filter(Objects::nonNull)
                .distinct()
                .limit(most + 1)
                .toList();
    return found.size() > most ? List.of() : found;
  }

  /** Returns the annotations of a class, a field {@code a.B.f}, or the methods {@code a.B.m()}. */
  public List<String> annotationsOf(String element) {
    String name = element.replace('.', '/');
    ScannedClass owner = find(name.substring(0, Math.max(0, name.lastIndexOf('/'))));
    Stream<? extends Declaration> declared =
        owner == null
            ? Stream.ofNullable(find(name))
            : element.endsWith("()")
                ? owner.methods.values().stream()
                : owner.fields.values().stream();
    return declared
        .filter(d -> !d.annotations.isEmpty() && d.toString().equals(element.replace("()", "")))
        .flatMap(d -> d.annotations.stream())
        .toList();
  }
}
