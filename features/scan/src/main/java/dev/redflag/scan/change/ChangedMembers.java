package dev.redflag.scan.change;

import dev.redflag.analysis.scan.Change;
import dev.redflag.scan.code.ClassInputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the methods and fields whose bytecode differs from that of the base. */
final class ChangedMembers {
  private final Map<String, Set<Integer>> methods = new HashMap<>();
  private final Set<String> fields = new HashSet<>();
  private final Map<String, Boolean> classes = new HashMap<>();
  private final List<Change.LostGuard> lostGuards = new ArrayList<>();

  private ChangedMembers() {}

  /** Compares two versions of some classes, by their internal names. */
  static Change of(Map<String, ClassNode> before, Map<String, ClassNode> after) {
    ChangedMembers members = new ChangedMembers();
    after.forEach((name, type) -> members.addMethods(comparable(before.get(name), type), type));
    after.forEach((name, type) -> members.addFields(comparable(before.get(name), type), type));
    after.forEach((name, type) -> members.addClass(before.get(name), type));
    return new Change(
        members.methods, members.fields, Set.of(), members.classes, members.lostGuards, Set.of());
  }

  /** An annotation such as {@code @Singleton} changes every member, as if the class were new. */
  private static ClassNode comparable(@Nullable ClassNode before, ClassNode after) {
    return (before != null && Bytecode.ofHeader(before).equals(Bytecode.ofHeader(after)))
        ? before
        : new ClassNode();
  }

  static @Nullable ClassNode parse(byte[] bytes, int flags) {
    try {
      ClassNode node = new ClassNode();
      new ClassReader(bytes).accept(node, flags);
      return node;
    } catch (RuntimeException e) {
      return null; // The scan names each class that cannot be read.
    }
  }

  private void addMethods(ClassNode before, ClassNode after) {
    Map<String, MethodNode> past = Bytecode.methodsOf(before);
    Bytecode.methodsOf(after)
        .forEach(
            (key, method) -> {
              MethodNode old = past.get(key);
              if (old == null || !Bytecode.ofMethod(old).equals(Bytecode.ofMethod(method))) {
                Set<Integer> lines =
                    methods.computeIfAbsent(
                        nameOf(after.name, method.name), name -> new HashSet<>());
                for (AbstractInsnNode insn : method.instructions) {
                  if (insn instanceof LineNumberNode number) {
                    lines.add(number.line);
                  }
                }
              }
            });
  }

  private void addFields(ClassNode before, ClassNode after) {
    for (FieldNode field : after.fields) {
      List<AbstractInsnNode> value = Bytecode.initialValueOf(after, field);
      if (before.fields.stream()
              .noneMatch(old -> old.name.equals(field.name) && isSame(before, old, field, value))
          || value.stream().anyMatch(insn -> usesChangedCode(insn, after, methods))) {
        fields.add(nameOf(after.name, field.name));
      }
    }
  }

  private static boolean isSame(
      ClassNode before, FieldNode old, FieldNode field, List<AbstractInsnNode> value) {
    return Bytecode.ofDeclaration(old).equals(Bytecode.ofDeclaration(field))
        && describe(Bytecode.initialValueOf(before, old)).equals(describe(value));
  }

  private static List<String> describe(List<AbstractInsnNode> code) {
    return code.stream().map(Bytecode::ofInstruction).toList();
  }

  /** A factory method, a lambda or an anonymous class may compute the value. */
  private static boolean usesChangedCode(
      AbstractInsnNode insn, ClassNode type, Map<String, Set<Integer>> methods) {
    if (insn instanceof InvokeDynamicInsnNode lambda) {
      return Stream.of(lambda.bsmArgs)
          .anyMatch(
              body ->
                  body instanceof Handle method
                      && methods.containsKey(nameOf(method.getOwner(), method.getName())));
    } else if (insn instanceof MethodInsnNode call && call.name.equals("<init>")) {
      return call.owner.matches(Pattern.quote(type.name) + "\\$\\d+")
          && methods.keySet().stream()
              .anyMatch(method -> method.startsWith(nameOf(call.owner, "")));
    }
    return insn instanceof MethodInsnNode call
        && methods.containsKey(nameOf(call.owner, call.name));
  }

  private void addClass(@Nullable ClassNode before, ClassNode after) {
    boolean isChanged =
        after.methods.stream()
                .anyMatch(method -> methods.containsKey(nameOf(after.name, method.name)))
            || after.fields.stream()
                .anyMatch(field -> fields.contains(nameOf(after.name, field.name)));
    boolean hasState =
        after.fields.stream()
            .anyMatch(
                field ->
                    field.value == null
                        && (field.access & (Opcodes.ACC_SYNTHETIC | Opcodes.ACC_ENUM)) == 0);
    if (isChanged && hasState && after.outerClass == null) {
      classes.put(after.name.replace('/', '.'), before != null);
    }
    if (isChanged && before != null) {
      lostGuards.addAll(Guards.lostBetween(before, after));
    }
  }

  /**
   * Returns a change with what it affects in some code: the fields whose values it computes, the
   * methods that use its fields or its abstract methods, and the holders of the classes that have
   * lost a guard.
   */
  static Change withUsers(Change edited, List<Path> code) throws IOException {
    if (edited.fields().isEmpty() && edited.lostGuards().isEmpty() && edited.methods().isEmpty()) {
      return edited;
    }
    List<ClassNode> types = new ArrayList<>();
    Map<String, String> superclasses = new HashMap<>();
    for (byte[] bytes : ClassInputs.bytesOf(code)) {
      Stream.ofNullable(parse(bytes, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES))
          .forEach(types::add);
    }
    types.forEach(type -> superclasses.put(type.name, type.superName));
    Change change =
        edited.plus(
            new Change(
                Map.of(),
                fieldsComputedBy(edited, types),
                Set.of(),
                Map.of(),
                List.of(),
                Set.of()));
    Set<String> users = new HashSet<>();
    for (ClassNode type : types) {
      for (MethodNode method : type.methods) {
        // Every test that creates an object runs its initializers, so those do not count.
        if (!method.name.startsWith("<")
            && Stream.of(method.instructions.toArray())
                .anyMatch(insn -> uses(insn, change, superclasses))) {
          users.add(nameOf(type.name, method.name));
        }
      }
    }
    return change.plus(
        new Change(
            Map.of(), Set.of(), users, Map.of(), List.of(), Holders.of(change.unguarded(), types)));
  }

  /** Only the first test runs a static initializer, so the others reach the change by its field. */
  private static Set<String> fieldsComputedBy(Change change, List<ClassNode> types) {
    Set<String> fields = new HashSet<>();
    for (ClassNode type : types) {
      for (FieldNode field : type.fields) {
        if (Bytecode.initialValueOf(type, field).stream()
            .anyMatch(insn -> usesChangedCode(insn, type, change.methods()))) {
          fields.add(nameOf(type.name, field.name));
        }
      }
    }
    return fields;
  }

  private static boolean uses(
      AbstractInsnNode insn, Change change, Map<String, String> superclasses) {
    if (insn instanceof MethodInsnNode call) {
      return Set.of().equals(change.methods().get(nameOf(call.owner, call.name)));
    }
    // An instruction may name a subclass of the class that declares its field.
    return insn instanceof FieldInsnNode field
        && Stream.iterate(
                field.owner,
                superclasses::containsKey,
                owner -> superclasses.getOrDefault(owner, ""))
            .limit(superclasses.size())
            .anyMatch(owner -> change.fields().contains(nameOf(owner, field.name)));
  }

  static String nameOf(String owner, String member) {
    return owner.replace('/', '.') + '.' + member;
  }
}
