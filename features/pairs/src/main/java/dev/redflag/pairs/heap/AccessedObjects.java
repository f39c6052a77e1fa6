package dev.redflag.pairs.heap;

import static dev.redflag.pairs.heap.ContainerTypes.OBJECT;

import dev.redflag.pairs.code.ArrayCalls;
import dev.redflag.pairs.code.StateCalls;
import dev.redflag.pairs.heap.HeapObject.Kind;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the shared objects of one variable that an access through a pointer may touch. */
@NullMarked
final class AccessedObjects {
  private static final String REFERENCES = "Object[]";
  private static final String LIST = "java/util/List";
  private static final String MAP = "java/util/Map";
  private static final String SET = "java/util/Set";

  private final PointsToGraph graph;
  private final ContainerTypes types;

  /** The arrays behind lists that the JDK creates for itself. */
  private final int jdkListed;

  AccessedObjects(PointsToGraph graph) {
    this.graph = graph;
    this.types = graph.types;
    this.jdkListed = graph.create(Kind.EXACT, graph.listed.type);
  }

  /** Adds the arrays to which a pointer refers. */
  void addArrays(Pointer pointer, String variable, BitSet found) {
    for (String type : arrayTypes(variable)) {
      pointer.objects.stream()
          .map(object -> graph.narrow(object, type))
          .forEach(array -> addIfShared(array, found));
    }
  }

  /** Adds the JDK objects to which a pointer refers, but nothing that they show. */
  void addOwnStates(Pointer pointer, String variable, BitSet found) {
    pointer.objects.stream().forEach(object -> addOwnState(object, variable, found));
  }

  /** Adds the JDK objects to which a pointer refers, and the collections or arrays they show. */
  void addStates(Pointer pointer, String variable, BitSet found) {
    BitSet visited = new BitSet();
    pointer.objects.stream().forEach(object -> addState(object, variable, found, visited));
  }

  /** Adds all objects that unanalyzed code can access. */
  void addEverythingLeaked(String variable, BitSet found) {
    List<String> arrays = arrayTypes(variable);
    for (String type : arrays.isEmpty() ? List.of(OBJECT) : arrays) {
      found.set(graph.outsideObject(type));
    }
  }

  private void addState(int object, String variable, BitSet found, BitSet visited) {
    HeapObject known = graph.get(object);
    if (visited.get(object) || known.isArray()) {
      return;
    }
    visited.set(object);
    addOwnState(object, variable, found);
    if (known.kind() == Kind.VIEW) {
      graph.contentOf(object).objects.stream()
          .forEach(shown -> addState(shown, variable, found, visited));
    } else if (known.isOutside() && !types.hasOwnState(known.type())) {
      addShownByUnknownView(known.type(), variable, found);
    }
  }

  /** An object from unanalyzed code may be a view of any leaked collection or array. */
  private void addShownByUnknownView(String type, String variable, BitSet found) {
    boolean collection = types.variablesOf(type).contains(StateCalls.COLLECTIONS);
    if (collection && variable.equals(StateCalls.COLLECTIONS)) {
      typesShownBy(type).forEach(shown -> found.set(graph.outsideObject(shown)));
    } else if (collection && variable.equals(REFERENCES) && !typesShownBy(type).contains(MAP)) {
      found.set(jdkListed);
      addArrays(graph.listed, variable, found);
    } else if (types.variablesOf(type).contains(StateCalls.BUFFERS)
        && !variable.equals(REFERENCES)
        && ArrayCalls.ALL.contains(variable)) {
      addEverythingLeaked(variable, found);
    }
  }

  /** Returns the types of the collections that the JDK's views of a type can show. */
  private List<String> typesShownBy(String type) {
    if (types.isSubtype(type, MAP) || types.isSubtype(type, "java/util/Map$Entry")) {
      return List.of(MAP);
    }
    if (types.isSubtype(type, SET)) {
      return List.of(SET, MAP);
    }
    return List.of(types.isSubtype(type, LIST) ? LIST : OBJECT);
  }

  private void addOwnState(int object, String variable, BitSet found) {
    if (types.variablesOf(graph.get(object).type()).contains(variable)) {
      addIfShared(object, found);
    }
  }

  private void addIfShared(int object, BitSet found) {
    if (object >= 0
        && (graph.get(object).isOutside()
            || graph.leaked.objects.get(object)
            || graph.stored.objects.get(object))) {
      found.set(object);
    }
  }

  private static List<String> arrayTypes(String variable) {
    return switch (variable) {
      case REFERENCES -> List.of("[Ljava/lang/Object;");
      case "byte[]" -> List.of("[B", "[Z");
      case "char[]" -> List.of("[C");
      case "short[]" -> List.of("[S");
      case "int[]" -> List.of("[I");
      case "long[]" -> List.of("[J");
      case "float[]" -> List.of("[F");
      case "double[]" -> List.of("[D");
      default -> List.of();
    };
  }
}
