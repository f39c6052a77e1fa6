package dev.redflag.pairs.flow;

import dev.redflag.pairs.code.MethodCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The types of the objects that several threads may reach: those in unanalyzed code, those in
 * static fields, and those that such objects refer to.
 */
@NullMarked
public final class EscapedTypes {
  private final FlowGraph graph;
  private final BitSet escaped = new BitSet();

  /** Computes the types from a solved graph. */
  EscapedTypes(FlowGraph graph) {
    this.graph = graph;
    escaped.or(graph.outside.types);
    Map<String, List<Node>> instanceFields = new HashMap<>();
    graph
        .fields()
        .forEach(
            (field, node) -> {
              if (field.isStatic()) {
                escaped.or(node.types);
              } else {
                instanceFields
                    .computeIfAbsent(field.owner().name(), name -> new ArrayList<>())
                    .add(node);
              }
            });
    BitSet visited = new BitSet();
    int number = escaped.nextSetBit(0);
    while (number >= 0) {
      visited.set(number);
      ObjectType type = graph.types.get(number);
      for (String supertype : type.supertypes()) {
        instanceFields.getOrDefault(supertype, List.of()).forEach(node -> escaped.or(node.types));
      }
      if (type.lambda() != null) {
        escaped.or(type.lambda().captured().types);
      }
      BitSet remaining = (BitSet) escaped.clone();
      remaining.andNot(visited);
      number = remaining.nextSetBit(0);
    }
  }

  /** Whether a method may access a field of the class {@code owner} on an escaped object. */
  public boolean meets(MethodCode method, String owner) {
    BitSet inMethod = (BitSet) graph.existingNode(method).types.clone();
    inMethod.and(escaped);
    return graph.types.filter(owner).meets(inMethod);
  }

  /** Whether an instance of a class, given by its internal name, may escape. */
  public boolean has(String className) {
    return graph.types.filter(className).meets(escaped);
  }

  /** Returns the number of escaped types. */
  public int size() {
    return escaped.cardinality();
  }
}
