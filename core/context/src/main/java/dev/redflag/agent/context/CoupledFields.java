package dev.redflag.agent.context;

import dev.redflag.agent.context.FieldChanges.Call;
import dev.redflag.agent.context.FieldChanges.Change;
import dev.redflag.agent.context.FieldChanges.Dependence;
import dev.redflag.agent.context.FieldChanges.Kind;
import dev.redflag.agent.context.ProgramCode.Code;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the fields of a class that form one data structure, so that no repair of a single field can
 * make it thread-safe.
 *
 * <p>Two mutable fields are coupled if one indexes the other or goes into its value, or if one
 * method changes both. A counter or a boolean that is only changed beside other fields joins one
 * structure, and does not connect two. Counters do not couple each other that way. A method that
 * resets several fields prepares the object, and does not couple the primitives among them. Filling
 * a cache lazily couples nothing.
 */
final class CoupledFields {
  private static final int MAX_CALL_DEPTH = 2;

  private final ProgramCode program;

  /** The class and its superclasses, the topmost one last. */
  private final List<ParsedClass> hierarchy;

  /** For each field that changes after construction, the fields of its structure. */
  private final Map<FieldNode, Set<FieldNode>> structures = new HashMap<>();

  private final Set<FieldNode> counters = new HashSet<>();

  /**
   * Analyzes a class.
   *
   * @param users other classes that may access its fields directly
   */
  CoupledFields(ProgramCode program, String className, Collection<ParsedClass> users) {
    this.program = program;
    this.hierarchy = program.hierarchyOf(className).toList();
    List<FieldChanges> own = methodsOf(hierarchy);
    List<FieldChanges> all = new ArrayList<>(own);
    all.addAll(methodsOf(users.stream().filter(user -> !hierarchy.contains(user)).toList()));
    all.forEach(this::addMutableFields);
    all.forEach(method -> method.dependences().forEach(this::couple));
    Set<FieldNode> bystanders = new HashSet<>();
    structures.forEach(
        (field, structure) -> {
          if (isBoolean(field) || (counters.contains(field) && structure.size() == 1)) {
            bystanders.add(field);
          }
        });
    own.forEach(method -> coupleChanges(method, bystanders));
  }

  /**
   * Returns a qualified name that stands for the structure of a field: that of its first field.
   * Returns null if the field is independent.
   */
  @Nullable String structureOf(FieldNode field) {
    Set<FieldNode> structure = structures.getOrDefault(field, Set.of());
    if (structure.stream().filter(CoupledFields::holdsData).count() < 2
        && structure.stream().noneMatch(this::holdsNodes)) {
      return null;
    }
    for (int i = hierarchy.size() - 1; i >= 0; i--) {
      for (FieldNode declared : hierarchy.get(i).fields) {
        if (structure.contains(declared)) {
          return hierarchy.get(i).name.replace('/', '.') + "." + declared.name;
        }
      }
    }
    return null;
  }

  /** Returns true if a field holds the linked nodes of a list, a tree or a chained table. */
  boolean holdsNodes(FieldNode field) {
    String type = elementClassOf(field);
    return type != null
        && program
            .hierarchyOf(type)
            .flatMap(node -> node.fields.stream())
            .anyMatch(
                link ->
                    (link.access & Opcodes.ACC_STATIC) == 0 && type.equals(elementClassOf(link)));
  }

  /** Returns the class of a field's object or of its array's elements; null for a primitive. */
  static @Nullable String elementClassOf(FieldNode field) {
    Type type = Type.getType(field.desc);
    Type element = type.getSort() == Type.ARRAY ? type.getElementType() : type;
    return element.getSort() == Type.OBJECT ? element.getClassName() : null;
  }

  private static boolean holdsData(FieldNode field) {
    return !isBoolean(field)
        && ((field.access & Opcodes.ACC_VOLATILE) == 0 || field.desc.startsWith("["));
  }

  private static boolean isPrimitive(FieldNode field) {
    return field.desc.length() == 1;
  }

  private static boolean isBoolean(FieldNode field) {
    return field.desc.equals("Z");
  }

  private static List<FieldChanges> methodsOf(List<ParsedClass> types) {
    List<FieldChanges> methods = new ArrayList<>();
    for (ParsedClass type : types) {
      for (MethodNode method : type.methods) {
        if (!method.name.startsWith("<")) {
          methods.add(type.changesOf(method));
        }
      }
    }
    return methods;
  }

  private void addMutableFields(FieldChanges method) {
    for (Change change : method.changes()) {
      FieldNode field = declarationOf(change.field());
      if (field != null) {
        structures.computeIfAbsent(field, first -> new HashSet<>(Set.of(first)));
        if (change.kind() == Kind.COUNT) {
          counters.add(field);
        }
      }
    }
  }

  private void couple(Dependence dependence) {
    FieldNode field = declarationOf(dependence.field());
    FieldNode on = declarationOf(dependence.on());
    if (field != null && on != null && !isBoolean(field) && !isBoolean(on)) {
      merge(field, on);
    }
  }

  /** Couples what a method changes itself with all that it changes, also through its calls. */
  private void coupleChanges(FieldChanges method, Set<FieldNode> bystanders) {
    Map<FieldNode, Kind> direct = new LinkedHashMap<>();
    addChanges(method, direct, MAX_CALL_DEPTH, false);
    Map<FieldNode, Kind> all = new LinkedHashMap<>();
    if (!direct.isEmpty()) {
      addChanges(method, all, 0, false);
    }
    if (Collections.frequency(all.values(), Kind.RESET) > 1) {
      all.entrySet()
          .removeIf(change -> change.getValue() == Kind.RESET && isPrimitive(change.getKey()));
      direct.keySet().retainAll(all.keySet());
    }
    for (FieldNode one : direct.keySet()) {
      for (FieldNode other : all.keySet()) {
        boolean areReset = all.get(one) == Kind.RESET && all.get(other) == Kind.RESET;
        boolean areCounts = isCount(one, all.get(one)) && isCount(other, all.get(other));
        boolean bridges = hasJoined(one, bystanders) || hasJoined(other, bystanders);
        if (!areReset && !areCounts && !bridges) {
          merge(one, other);
        }
      }
    }
  }

  private boolean isCount(FieldNode field, @Nullable Kind change) {
    return counters.contains(field)
        || isBoolean(field)
        || (change == Kind.RESET && isPrimitive(field));
  }

  private boolean hasJoined(FieldNode field, Set<FieldNode> bystanders) {
    return bystanders.contains(field) && structures.getOrDefault(field, Set.of()).size() > 1;
  }

  private void addChanges(
      FieldChanges method, Map<FieldNode, Kind> changed, int depth, boolean hasFreshArguments) {
    for (Change change : method.changes()) {
      FieldNode field = declarationOf(change.field());
      if (field != null && change.kind() != Kind.LAZY) {
        Kind kind =
            (hasFreshArguments && change.kind() == Kind.ARGUMENT) ? Kind.RESET : change.kind();
        changed.merge(field, kind, (known, next) -> known == Kind.RESET ? next : known);
      }
    }
    for (Call call : depth < MAX_CALL_DEPTH ? method.calls() : List.<Call>of()) {
      MethodInsnNode instruction = call.instruction();
      Code callee = isInHierarchy(instruction.owner) ? program.codeOf(instruction) : null;
      if (callee != null) {
        addChanges(
            callee.type().changesOf(callee.method()), changed, depth + 1, call.hasFreshArguments());
      }
    }
  }

  private void merge(FieldNode one, FieldNode other) {
    Set<FieldNode> kept = structures.get(one);
    Set<FieldNode> added = structures.get(other);
    if (kept != null && added != null && !kept.contains(other)) {
      kept.addAll(added);
      added.forEach(field -> structures.put(field, kept));
    }
  }

  private boolean isInHierarchy(String internalName) {
    return hierarchy.stream().anyMatch(type -> type.name.equals(internalName));
  }

  /** Returns the field that an instruction means, if the analyzed class declares or inherits it. */
  private @Nullable FieldNode declarationOf(FieldInsnNode use) {
    return hierarchy.stream()
        .dropWhile(type -> !type.name.equals(use.owner))
        .flatMap(type -> type.fields.stream())
        .filter(field -> field.name.equals(use.name))
        .findFirst()
        .orElse(null);
  }
}
