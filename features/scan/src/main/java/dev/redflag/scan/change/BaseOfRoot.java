package dev.redflag.scan.change;

import dev.redflag.analysis.scan.BaseCode;
import dev.redflag.scan.code.ClassInputs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/** Finds the base of one directory or jar of classes. */
final class BaseOfRoot {
  private final Edits edits;
  private final Path root;
  private final BaseCompiler compiler;

  /** The header and the file of each present class. */
  private final Map<ClassNode, byte[]> present = new HashMap<>();

  /** The files of the classes that may differ. */
  private final Set<Edits.Edit> own = new LinkedHashSet<>();

  /**
   * The names of the changed constants so far, also those of other modules. This object adds its
   * own.
   */
  private final Set<String> constants;

  BaseOfRoot(Edits edits, Path root, BaseCompiler compiler, Set<String> constants) {
    this.constants = constants;
    this.edits = edits;
    this.root = root;
    this.compiler = compiler;
  }

  BaseCode find() throws IOException {
    if (!edits.sources.isEmpty()) {
      for (byte[] bytes : ClassInputs.bytesOf(List.of(root))) {
        Stream.ofNullable(ChangedMembers.parse(bytes, ClassReader.SKIP_CODE))
            .forEach(header -> present.put(header, bytes));
      }
    }
    edits.sources.stream().filter(this::isOwn).forEach(own::add);
    addUsersOfConstants();
    Map<String, byte[]> base;
    try {
      base = compile();
    } catch (BaseCompiler.Obstacle e) {
      return new BaseCode(ChangedMembers.of(Map.of(), ownClasses()), Map.of(), e.getMessage());
    }
    Map<String, ClassNode> before = parsed(base);
    Map<String, ClassNode> after = ownClasses();
    constants.addAll(changedConstants(before));
    return new BaseCode(ChangedMembers.of(before, after), copyWith(base, after.keySet()), null);
  }

  private boolean isOwn(Edits.Edit edit) {
    SourceFile after = edit.after();
    return after != null && present.keySet().stream().anyMatch(after::isSourceOf);
  }

  private Map<String, ClassNode> ownClasses() {
    Map<String, byte[]> classes = new HashMap<>();
    present.forEach(
        (header, bytes) -> {
          if (own.stream()
              .anyMatch(edit -> Objects.requireNonNull(edit.after()).isSourceOf(header))) {
            classes.put(header.name, bytes);
          }
        });
    return parsed(classes);
  }

  private static Map<String, ClassNode> parsed(Map<String, byte[]> classes) {
    Map<String, ClassNode> nodes = new TreeMap<>();
    classes.forEach(
        (name, bytes) ->
            Stream.ofNullable(ChangedMembers.parse(bytes, ClassReader.SKIP_FRAMES))
                .forEach(node -> nodes.put(name, node)));
    return nodes;
  }

  private void addUsersOfConstants() throws IOException {
    Set<String> edited = new HashSet<>();
    edits.sources.forEach(
        edit -> Stream.ofNullable(edit.after()).forEach(file -> edited.add(file.path())));
    for (SourceFile file :
        constants.isEmpty() ? List.<SourceFile>of() : edits.mentioning(constants)) {
      Edits.Edit unchanged = new Edits.Edit(file, file);
      if (!edited.contains(file.path()) && isOwn(unchanged)) {
        own.add(unchanged);
      }
    }
  }

  private Set<String> changedConstants(Map<String, ClassNode> base) {
    Set<String> names = new HashSet<>();
    for (ClassNode after : present.keySet()) {
      for (FieldNode before : base.getOrDefault(after.name, after).fields) {
        if (before.value != null
            && (before.access & Opcodes.ACC_PRIVATE) == 0
            && after.fields.stream()
                .noneMatch(
                    field -> field.name.equals(before.name) && before.value.equals(field.value))) {
          names.add(before.name);
        }
      }
    }
    return names;
  }

  /** Returns the base's classes under their present names, with the deleted ones that they use. */
  private Map<String, byte[]> compile() throws IOException, BaseCompiler.Obstacle {
    List<SourceFile> files = new ArrayList<>();
    own.forEach(edit -> Stream.ofNullable(edit.before()).forEach(files::add));
    for (SourceFile file : files) {
      if (!file.isJava()) {
        throw new BaseCompiler.Obstacle(file.name() + " is not a Java file");
      }
    }
    Map<String, byte[]> classes = new HashMap<>();
    if (files.isEmpty()) {
      return classes;
    }
    List<SourceFile> kept = new ArrayList<>(files);
    edits.sources.stream()
        .filter(edit -> edit.after() == null)
        .forEach(edit -> kept.add(Objects.requireNonNull(edit.before())));
    int version = present.keySet().stream().mapToInt(header -> header.version).max().orElseThrow();
    for (byte[] bytes : compiler.compile(files, version)) {
      ClassNode header = ChangedMembers.parse(bytes, ClassReader.SKIP_CODE);
      if (header != null && kept.stream().anyMatch(file -> file.isSourceOf(header))) {
        ClassWriter renamed = new ClassWriter(0);
        new ClassReader(bytes).accept(new ClassRemapper(renamed, new Renames()), 0);
        classes.put(new Renames().map(header.name), renamed.toByteArray());
      }
    }
    return classes;
  }

  /** Gives the classes of moved files their present names, under which the tests know them. */
  private final class Renames extends Remapper {
    Renames() {
      super(Opcodes.ASM9);
    }

    @Override
    public String map(String name) {
      for (Edits.Edit edit : edits.sources) {
        SourceFile before = edit.before();
        SourceFile after = edit.after();
        if (before != null && after != null && (name + '$').startsWith(before.mainClass() + '$')) {
          return after.mainClass() + name.substring(before.mainClass().length());
        }
      }
      return name;
    }
  }

  /**
   * Returns a copy in which the base's classes and resources replace the present ones, if any do.
   */
  private Map<Path, Path> copyWith(Map<String, byte[]> base, Set<String> replaced)
      throws IOException {
    if ((replaced.isEmpty() && edits.resources.isEmpty()) || root.toString().endsWith(".class")) {
      return Map.of();
    }
    Path copy = Files.createDirectories(compiler.directory().resolve("base"));
    try (FileSystem jar = Files.isDirectory(root) ? null : FileSystems.newFileSystem(root)) {
      copyAll(jar == null ? root : jar.getPath("/"), copy);
    }
    for (String name : replaced) {
      Files.deleteIfExists(copy.resolve(name + ".class"));
    }
    for (Map.Entry<String, byte[]> type : base.entrySet()) {
      write(copy.resolve(type.getKey() + ".class"), type.getValue());
    }
    boolean differs = !replaced.isEmpty();
    for (Edits.Resource resource : edits.resources) {
      Path file = copy.resolve(resource.name());
      // Another module may have a resource of the same name.
      if (resource.after() == null && resource.before() != null && !Files.exists(file)) {
        differs = true;
        write(file, resource.before());
      } else if (Files.isRegularFile(file)
          && Arrays.equals(Files.readAllBytes(file), resource.after())) {
        differs = true;
        Files.delete(file);
        if (resource.before() != null) {
          write(file, resource.before());
        }
      }
    }
    return differs ? Map.of(root, copy) : Map.of();
  }

  private static void copyAll(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = to.resolve(from.relativize(file).toString()).normalize();
        if (target.startsWith(to)) {
          write(target, Files.readAllBytes(file));
        }
      }
    }
  }

  private static void write(Path file, byte[] bytes) throws IOException {
    Files.createDirectories(file.resolveSibling("."));
    Files.write(file, bytes);
  }
}
