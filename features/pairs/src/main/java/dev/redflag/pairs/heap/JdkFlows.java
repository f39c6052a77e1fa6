package dev.redflag.pairs.heap;

import static dev.redflag.pairs.heap.ContainerTypes.OBJECT;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.heap.HeapObject.Kind;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Models what JDK methods do with containers. By default every operand leaks and the result comes
 * from unanalyzed code. This class and its facts in {@link JdkFact} hold all exceptions to that
 * rule, so a mistake here can hide a race.
 */
@NullMarked
final class JdkFlows {
  private static final String ARRAYS = "java/util/Arrays";
  private static final String COLLECTIONS = "java/util/Collections";

  private final PointsToGraph graph;
  private final ContainerTypes types;

  JdkFlows(PointsToGraph graph) {
    this.graph = graph;
    this.types = graph.types;
  }

  /**
   * Adds a call.
   *
   * @param owner the JDK class that declares the method
   * @param operands the receiver, if there is one, and the arguments
   * @param result the pointer to which the result is added; new objects get its type
   */
  void add(MethodCode.Call call, String owner, List<Pointer> operands, Pointer result) {
    String name = call.name();
    if (owner.equals("java/lang/System") && name.equals("arraycopy")) {
      Pointer elements = new Pointer(OBJECT);
      graph.loadElements(operands.get(0), elements);
      graph.storeElements(elements, operands.get(2));
    } else if ((call.owner().startsWith("[") && name.equals("clone"))
        || (owner.equals(ARRAYS) && name.startsWith("copyOf"))) {
      String type = result.type.startsWith("[") ? result.type : call.owner();
      graph.loadElements(operands.get(0), graph.contentOf(create(Kind.COPY, type, result)));
    } else {
      int first = call.opcode() == Opcodes.INVOKESTATIC ? 0 : 1;
      Type[] arguments = Type.getArgumentTypes(call.descriptor());
      for (int i = 0; i < arguments.length; i++) {
        addArgument(owner, name, arguments[i], operands.get(first + i));
      }
      if (first == 0) {
        graph.addOutside(result);
      } else {
        addReceiverAndResult(call, owner, operands, result);
      }
    }
  }

  private void addArgument(String owner, String name, Type type, Pointer argument) {
    boolean algorithm = owner.equals(COLLECTIONS) && JdkFact.COLLECTION_ALGORITHM.holdsFor(name);
    if (type.getSort() == Type.ARRAY
        && (algorithm
            || JdkFact.KEEPS_NO_ARRAY.holdsFor(owner)
            || (owner.equals(ARRAYS) && JdkFact.ARRAY_ALGORITHM.holdsFor(name))
            || (isCollection(owner) && name.equals("toArray")))) {
      graph.loadElements(argument, graph.leaked);
      graph.storeElements(graph.outside(OBJECT), argument);
      return;
    }
    if (owner.equals(ARRAYS) && name.equals("asList")) {
      graph.flow(argument, graph.listed);
    }
    boolean bulk = isCollection(owner) && JdkFact.KEEPS_NO_COLLECTION.holdsFor(name);
    if (!((algorithm || bulk) && isCollection(type.getInternalName()))) {
      graph.flow(argument, graph.leaked);
    }
  }

  private void addReceiverAndResult(
      MethodCode.Call call, String owner, List<Pointer> operands, Pointer result) {
    Pointer receiver = operands.get(0);
    String returned = Type.getReturnType(call.descriptor()).getInternalName();
    boolean collection = isCollection(owner);
    if (collection && JdkFact.RETURNS_VIEW.holdsFor(call.name())) {
      graph.flow(receiver, graph.contentOf(create(Kind.VIEW, returned, result)));
    } else if (collection && call.signature().startsWith("toArray([")) {
      graph.addOutside(graph.contentOf(create(Kind.COPY, result.type, result)));
      graph.flow(operands.get(1), result);
    } else if (owner.equals("java/lang/StringBuilder") && returned.equals(owner)) {
      graph.flow(receiver, result);
    } else {
      graph.addOutside(result);
      if (!(collection || JdkFact.PUBLISHES_NO_RECEIVER.holdsFor(owner)) || mayShowReceiver(call)) {
        graph.flow(receiver, graph.leaked);
      }
    }
  }

  /** A result of type {@code Object} is an element or a copy, and never a view. */
  private static boolean mayShowReceiver(MethodCode.Call call) {
    Type result = Type.getReturnType(call.descriptor());
    return result.getSort() == Type.OBJECT
        && !result.getInternalName().equals(OBJECT)
        && !result.getInternalName().equals("java/lang/String")
        && !result.getInternalName().equals("java/lang/Class");
  }

  private boolean isCollection(String type) {
    return type.equals("java/lang/Iterable")
        || (type.startsWith("java/util/")
            && (types.isSubtype(type, "java/util/Collection")
                || types.isSubtype(type, "java/util/Map")));
  }

  private int create(Kind kind, String type, Pointer result) {
    int object = graph.create(kind, type);
    graph.add(result, object);
    return object;
  }
}
