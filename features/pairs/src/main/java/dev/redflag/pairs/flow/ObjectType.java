package dev.redflag.pairs.flow;

import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.MethodCode;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A run-time type of objects: a class, the class of a lambda expression, or any dynamic proxy.
 *
 * @param name the internal name of the class, or a description
 * @param supertypes the internal names of all supertypes
 * @param lambda the lambda expression that creates the objects, if any
 */
@NullMarked
record ObjectType(String name, Set<String> supertypes, @Nullable Lambda lambda) {
  /**
   * The single method of a lambda's objects.
   *
   * @param signatures the signatures under which it can be called, including bridges
   * @param body the node that calls the implementation
   * @param captured the node that holds the captured values
   */
  record Lambda(Set<String> signatures, Node body, Node captured) {}

  /** Returns the method that a virtual call selects, ignoring a lambda's own method. */
  @Nullable MethodCode select(ClassTable table, String signature) {
    if (lambda == null) {
      return table.select(name, signature);
    }
    for (String type : supertypes) {
      MethodCode method = table.select(type, signature);
      if (method != null) {
        return method;
      }
    }
    return null;
  }
}
