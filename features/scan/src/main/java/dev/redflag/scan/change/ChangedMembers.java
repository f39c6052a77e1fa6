package dev.redflag.scan.change;

import dev.redflag.analysis.scan.Change;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Assigns the edits of source files to the methods and fields of their classes. */
final class ChangedMembers {
  private static final Pattern TYPE =
      Pattern.compile("\\b(?:class|object|interface|enum|record)\\s+([\\p{L}\\w$]+)");
  private static final Pattern CALLABLE =
      Pattern.compile("^[^=(]*?(?:`([^`]+)`|([\\p{L}\\w$]+))\\s*\\(");
  private static final Pattern ASSIGNED = Pattern.compile("([\\p{L}\\w$]+)\\s*(?:=(?!=)|;|$)");
  private static final Pattern PROPERTY = Pattern.compile("\\bva[lr]\\s+([\\p{L}\\w$]+)");
  private static final Pattern CREATED =
      Pattern.compile("^(?:this\\.)?([\\p{L}\\w$]+)\\s*=\\s*new\\b");

  private static final Pattern MEMBER =
      Pattern.compile(
          "[^=(]*(?<!\\.)\\b(public|protected|private|static|void|fun|def|class|enum)\\b");

  /** Such an annotation changes how every member of its class is shared or guarded. */
  private static final Pattern SHARING =
      Pattern.compile(
          "@[\\w.]*(Singleton|Service|Component|Scoped?|Controller|Repository|ThreadSafe|Immutable|Sharable|Transactional|Lock)\\b");

  /** A method, with those of its lines that belong to its file and not to inlined code. */
  private record Method(ClassNode owner, MethodNode node, NavigableSet<Integer> lines) {
    /** An initializer also has the lines of fields, between which other methods may lie. */
    boolean contains(EditedFile.Edit edit) {
      if (lines.isEmpty() || node.name.startsWith("<")) {
        return lines.contains(edit.line());
      }
      return lines.first() <= edit.line() && edit.line() <= lines.last();
    }

    int distanceTo(int line) {
      return lines.stream().mapToInt(own -> Math.abs(own - line)).min().orElse(Integer.MAX_VALUE);
    }
  }

  private final Map<String, Set<Integer>> methods = new HashMap<>();
  private final Set<String> fields = new HashSet<>();
  private final Set<String> abstractMethods = new HashSet<>();
  private final Set<String> used = new HashSet<>();
  private final Set<String> unguarded = new HashSet<>();

  /** The local variables with which Kotlin marks each copy of a changed inline function. */
  private final Set<String> inlineMarkers = new HashSet<>();

  private final Map<String, String> superclasses = new HashMap<>();

  private ChangedMembers() {}

  static Change of(List<EditedFile> files, Collection<byte[]> classes) {
    ChangedMembers members = new ChangedMembers();
    Map<EditedFile, List<ClassNode>> byFile = new HashMap<>();
    for (byte[] bytes : classes) {
      ClassNode header = parse(bytes, ClassReader.SKIP_CODE);
      if (header != null) {
        members.superclasses.put(header.name, header.superName);
        files.stream()
            .filter(file -> isSourceOf(file, header))
            .forEach(
                file ->
                    Stream.ofNullable(parse(bytes, ClassReader.SKIP_FRAMES))
                        .forEach(byFile.computeIfAbsent(file, key -> new ArrayList<>())::add));
      }
    }
    byFile.forEach(members::addEdits);
    Set<String> users = members.usersIn(classes);
    members.addInlinedCopies(classes);
    return new Change(members.methods, members.fields, users, members.used, members.unguarded);
  }

  private static @Nullable ClassNode parse(byte[] bytes, int flags) {
    try {
      ClassNode node = new ClassNode();
      new ClassReader(bytes).accept(node, flags);
      return node;
    } catch (RuntimeException e) {
      return null; // The scan names each class that cannot be read.
    }
  }

  private static boolean isSourceOf(EditedFile file, ClassNode type) {
    int start = type.name.lastIndexOf('/') + 1;
    return type.name.substring(0, start).equals(file.directory)
        && (type.sourceFile != null
            ? type.sourceFile.equals(file.name)
            : file.name.startsWith(type.name.substring(start).replaceFirst("\\$.*", "") + '.'));
  }

  private void addEdits(EditedFile file, List<ClassNode> types) {
    List<Method> all = new ArrayList<>();
    for (ClassNode type : types) {
      for (MethodNode method : type.methods) {
        NavigableSet<Integer> lines = new TreeSet<>();
        for (AbstractInsnNode insn : method.instructions) {
          if (insn instanceof LineNumberNode number && number.line <= file.countLines()) {
            lines.add(number.line);
          }
        }
        all.add(new Method(type, method, lines));
      }
    }
    if (!file.edits.isEmpty()
        && all.stream().allMatch(method -> method.lines.isEmpty())
        && all.stream().anyMatch(method -> method.node.instructions.size() > 0)) {
      all.forEach(this::add); // The compiler has written no line numbers.
    }
    ChangedMembers losses = new ChangedMembers();
    for (EditedFile.Edit edit : file.edits) {
      addEdit(file, edit, types, all);
      if (edit.losesGuard()) {
        losses.addEdit(file, edit, types, all);
      }
    }
    Stream.concat(losses.methods.keySet().stream(), losses.fields.stream())
        .forEach(member -> unguarded.add(member.substring(0, member.lastIndexOf('.'))));
  }

  private void addEdit(
      EditedFile file, EditedFile.Edit edit, List<ClassNode> types, List<Method> all) {
    boolean removesPrefix = edit.isRemoval() && EditedFile.isOnlyPrefix(edit.text());
    // What was removed before a declaration is no part of the code on its line.
    boolean removesMember =
        edit.isRemoval()
            && !removesPrefix
            && MEMBER.matcher(file.statementAt(edit.line())).lookingAt();
    List<Method> around =
        all.stream().filter(method -> !removesMember && method.contains(edit)).toList();
    around.forEach(this::add);
    if (edit.isRemoval() && !removesPrefix) {
      return;
    }
    String statement = file.statementAt(edit.line());
    addFields(CREATED, statement, types);
    if (around.stream()
            .allMatch(method -> method.node.name.startsWith("<") || isOfProperty(method, statement))
        && !tryAddDeclaration(statement, edit, types, all)
        && around.isEmpty()
        && !statement.matches("[\\s{}();]*")) {
      // The compiler has given this line of a body no instruction.
      nearest(all.stream(), edit.line()).forEach(this::add);
    }
  }

  /** Kotlin gives a property's accessors and initializing lambda the line of its declaration. */
  private static boolean isOfProperty(Method method, String statement) {
    Matcher property = PROPERTY.matcher(statement);
    return property.find()
        && method.node.name.matches(
            "(?i)(get|set)?"
                + Pattern.quote(property.group(1).replaceFirst("^is(?=\\p{Lu})", ""))
                + "(\\$.*)?|is\\p{L}+|access\\$.*")
        && method.lines.size() == 1;
  }

  /** Returns false if the statement declares or initializes nothing. */
  private boolean tryAddDeclaration(
      String statement, EditedFile.Edit edit, List<ClassNode> types, List<Method> all) {
    String head = statement.split("(?<![=!<>])=(?!=)|\\{", 2)[0].strip();
    Matcher type = TYPE.matcher(head);
    Matcher callable = CALLABLE.matcher(head);
    if (type.find()) {
      addFields(PROPERTY, edit.text(), types);
      if (SHARING.matcher(edit.text()).find()) {
        for (ClassNode each : types) {
          if (each.name.matches("(.*[/$])?" + Pattern.quote(type.group(1)))) {
            each.fields.forEach(field -> fields.add(nameOf(each.name, field.name)));
            all.stream().filter(method -> method.owner.equals(each)).forEach(this::add);
          }
        }
      }
      return true;
    } else if (addFields(PROPERTY, head, types)) {
      return true;
    } else if (callable.find()) {
      String name = callable.group(1) == null ? callable.group(2) : callable.group(1);
      List<Method> named = all.stream().filter(method -> method.node.name.equals(name)).toList();
      named.stream()
          .filter(method -> method.node.instructions.size() == 0)
          .forEach(method -> abstractMethods.add(nameOf(method.owner.name, name)));
      nearest(
              named.stream().filter(method -> method.lines.ceiling(edit.line()) != null),
              edit.line())
          .forEach(this::add);
      return !named.isEmpty();
    }
    return addFields(ASSIGNED, head, types);
  }

  private static Stream<Method> nearest(Stream<Method> some, int line) {
    return some
        .filter(method -> !method.lines.isEmpty())
        .min(Comparator.comparingInt(method -> method.distanceTo(line)))
        .stream();
  }

  /** Adds the fields whose names a pattern finds, and returns true if there are any. */
  private boolean addFields(Pattern pattern, String text, List<ClassNode> types) {
    List<String> names = pattern.matcher(text).results().map(match -> match.group(1)).toList();
    List<String> found =
        types.stream()
            .flatMap(
                type ->
                    type.fields.stream()
                        .filter(field -> names.contains(field.name.replace("$delegate", "")))
                        .map(field -> nameOf(type.name, field.name)))
            .toList();
    fields.addAll(found);
    return !found.isEmpty();
  }

  private void add(Method method) {
    methods
        .computeIfAbsent(nameOf(method.owner.name, method.node.name), key -> new HashSet<>())
        .addAll(method.lines);
    if (method.node.name.startsWith("<")) {
      return; // It sets every field, whichever has changed.
    }
    String marker = "$i$f$" + method.node.name;
    if (localsOf(method.node).anyMatch(local -> local.name.equals(marker))) {
      inlineMarkers.add(marker);
    }
    for (AbstractInsnNode insn : method.node.instructions) {
      if (insn instanceof FieldInsnNode field) {
        namesOf(field).forEach(used::add);
      } else if (insn instanceof MethodInsnNode call && !call.owner.startsWith("java/")) {
        used.add(call.name);
      }
    }
  }

  private static Stream<LocalVariableNode> localsOf(MethodNode method) {
    return Stream.ofNullable(method.localVariables).flatMap(List::stream);
  }

  /** No test enters an inline function, so the lines of its copies stand for it. */
  private void addInlinedCopies(Collection<byte[]> classes) {
    for (byte[] bytes : inlineMarkers.isEmpty() ? List.<byte[]>of() : classes) {
      ClassNode type = parse(bytes, ClassReader.SKIP_FRAMES);
      if (type != null) {
        type.methods.forEach(method -> addInlinedCopies(type, method));
      }
    }
  }

  private void addInlinedCopies(ClassNode type, MethodNode method) {
    for (LocalVariableNode copy :
        localsOf(method).filter(local -> inlineMarkers.contains(local.name)).toList()) {
      for (AbstractInsnNode insn = copy.start;
          insn != null && !insn.equals(copy.end);
          insn = insn.getNext()) {
        if (insn instanceof LineNumberNode number) {
          methods
              .computeIfAbsent(nameOf(type.name, method.name), key -> new HashSet<>())
              .add(number.line);
        }
      }
    }
  }

  /** An instruction may name a subclass of the class that declares its field. */
  private Stream<String> namesOf(FieldInsnNode field) {
    return Stream.iterate(
            field.owner, superclasses::containsKey, owner -> superclasses.getOrDefault(owner, ""))
        .limit(superclasses.size())
        .map(owner -> nameOf(owner, field.name));
  }

  /** Every test that creates an object runs its initializers, so those do not count. */
  private Set<String> usersIn(Collection<byte[]> classes) {
    Set<String> users = new HashSet<>();
    if (fields.isEmpty() && abstractMethods.isEmpty()) {
      return users;
    }
    for (byte[] bytes : classes) {
      ClassNode type = parse(bytes, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      if (type != null) {
        type.methods.stream()
            .filter(method -> !method.name.startsWith("<") && usesChange(method))
            .forEach(method -> users.add(nameOf(type.name, method.name)));
      }
    }
    return users;
  }

  private boolean usesChange(MethodNode method) {
    return Stream.of(method.instructions.toArray())
        .anyMatch(
            insn ->
                (insn instanceof FieldInsnNode field && namesOf(field).anyMatch(fields::contains))
                    || (insn instanceof MethodInsnNode call
                        && abstractMethods.contains(nameOf(call.owner, call.name))));
  }

  private static String nameOf(String owner, String member) {
    return owner.replace('/', '.') + '.' + member;
  }
}
