package dev.redflag.scan.change;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/**
 * Finds the classes that keep an instance of others in their fields. A test often creates only such
 * a holder, so twins must share that to share what it holds.
 */
final class Holders {
  /** The most fields between a holder and a held class. */
  private static final int MAX_DISTANCE = 3;

  private Holders() {}

  /** Returns the holders of some classes. All names are binary names. */
  static Set<String> of(Set<String> held, List<ClassNode> types) {
    Set<String> own = types.stream().map(type -> type.name).collect(Collectors.toSet());
    Set<String> reached = new HashSet<>(held);
    for (int distance = 0; distance < MAX_DISTANCE; distance++) {
      // A field may have the type of a superclass or an interface.
      List<String> declared =
          types.stream()
              .filter(type -> reached.contains(nameOf(type)))
              .flatMap(
                  type ->
                      Stream.concat(Stream.of(type.name, type.superName), type.interfaces.stream()))
              .filter(own::contains)
              .toList();
      reached.addAll(
          types.stream()
              .filter(type -> type.fields.stream().anyMatch(field -> holds(field, declared)))
              .map(Holders::nameOf)
              .toList());
    }
    reached.removeAll(held);
    return reached;
  }

  /** A signature also names the elements of a collection. */
  private static boolean holds(FieldNode field, List<String> types) {
    String declaration = Objects.requireNonNullElse(field.signature, field.desc);
    return (field.access & (Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC)) == 0
        && types.stream()
            .anyMatch(
                type ->
                    declaration.contains('L' + type + ';')
                        || declaration.contains('L' + type + '<'));
  }

  private static String nameOf(ClassNode type) {
    return type.name.replace('/', '.');
  }
}
