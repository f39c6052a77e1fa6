package dev.redflag.agent.context;

import dev.redflag.agent.context.HolderSearch.Holder;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext.Owner;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.site.AccessShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.FieldNode;

/**
 * Finds the object whose data structure a racing field or array belongs to. The code decides that,
 * and not the other races of the run, because the console shows the first race at once. Not safe
 * for use by several threads.
 */
final class Owners {
  /** The innermost frames of an access that may be methods of its owner. */
  private static final int FRAMES = 12;

  /** The most levels of nodes between a racing variable and its owner. */
  private static final int LEVELS = 3;

  private final ProgramClasses classes;
  private final ProgramCode program;

  /** The owners so far: by structure, by structure and field, and by structure and identity. */
  private final Map<String, Owner> known = new HashMap<>();

  /** A field of a data structure, which is named by {@link CoupledFields#structureOf}. */
  private record Member(String className, String structure) {}

  Owners(ProgramClasses classes) {
    this.classes = classes;
    this.program = new ProgramCode(classes::classFile);
  }

  /** Returns the owner of a race's variable, or null if the variable stands alone. */
  @Nullable Owner find(RaceRecord race, Finding finding) {
    boolean isField = finding.kind() == Finding.Kind.FIELD;
    if ((!isField && finding.kind() != Finding.Kind.ARRAY)
        || isDoubleChecked(finding)
        || accessesOf(race).anyMatch(Owners::awaitsFlag)) {
      return null;
    }
    String variable = isField ? finding.variable() : finding.context().holder();
    Member member = variable == null ? null : memberOf(variable, race);
    Member outer = variable == null ? null : containerOf(classOf(variable), race, LEVELS);
    boolean isOwnField = isField && outer == null && member != null;
    if (outer != null) {
      member = outer;
    } else if (member == null && (!isField || isConstructed(classOf(finding.variable()), race))) {
      member = arrayOnTheWay(race);
    } else if (member == null && finding.variable().contains("$")) {
      member = entryOfArray(classOf(finding.variable()), race);
    }
    return (member == null || isConstructed(member.className(), race))
        ? null
        : name(member, holderOf(member, race), isOwnField ? race.object() : 0);
  }

  private static Stream<AccessRecord> accessesOf(RaceRecord race) {
    return Stream.of(race.current(), race.earlier());
  }

  private static String classOf(String field) {
    return field.substring(0, field.lastIndexOf('.'));
  }

  private static boolean isDoubleChecked(Finding finding) {
    return finding.raceClass() == RaceClass.DOUBLE_CHECKED_LOCKING
        && finding.accesses().stream().anyMatch(access -> access.locks().isEmpty());
  }

  /** A lock around a loop that waits for a flag would keep out the thread that sets it. */
  private static boolean awaitsFlag(AccessRecord access) {
    return access.site() != null
        && "Z".equals(access.site().descriptor())
        && AccessShape.has(access.site().shape(), AccessShape.ENDS_LOOP)
        && !AccessShape.has(access.site().shape(), AccessShape.LEAVES);
  }

  /** Returns true if a constructor of a class makes a write of the race. */
  private boolean isConstructed(String className, RaceRecord race) {
    return accessesOf(race)
        .filter(AccessRecord::write)
        .flatMap(Owners::framesOf)
        .anyMatch(frame -> frame.getMethodName().equals("<init>") && isMethodOf(className, frame));
  }

  private static Stream<StackTraceElement> framesOf(AccessRecord access) {
    return Stream.of(access.stack()).limit(FRAMES);
  }

  private boolean isMethodOf(String className, StackTraceElement frame) {
    return inherits(frame.getClassName(), className) || inherits(className, frame.getClassName());
  }

  private boolean inherits(String className, String other) {
    String name = other.replace('.', '/');
    return program.hierarchyOf(className).anyMatch(type -> type.name.equals(name));
  }

  /** Analyzes the most specific class that the race shows of an object, and its direct users. */
  private CoupledFields analyze(String className, RaceRecord race) {
    String specific = className;
    for (StackTraceElement frame : accessesOf(race).flatMap(Owners::framesOf).toList()) {
      specific = inherits(frame.getClassName(), specific) ? frame.getClassName() : specific;
    }
    List<ParsedClass> users =
        accessesOf(race)
            .flatMap(access -> framesOf(access).limit(1))
            .flatMap(frame -> program.hierarchyOf(frame.getClassName()).limit(1))
            .toList();
    return new CoupledFields(program, specific, users);
  }

  private Stream<FieldNode> fieldsOf(String className) {
    return program
        .hierarchyOf(className)
        .flatMap(type -> type.fields.stream())
        .filter(field -> (field.access & Opcodes.ACC_STATIC) == 0);
  }

  private @Nullable Member memberOf(String variable, RaceRecord race) {
    String className = classOf(variable);
    String name = variable.substring(className.length() + 1);
    FieldNode field =
        fieldsOf(className).filter(each -> each.name.equals(name)).findFirst().orElse(null);
    return field == null ? null : memberOf(analyze(className, race).structureOf(field));
  }

  private static @Nullable Member memberOf(@Nullable String structure) {
    return structure == null ? null : new Member(classOf(structure), structure);
  }

  /**
   * Returns the outermost structure that keeps objects of a class as its nodes or in its array, and
   * whose code makes both accesses.
   */
  private @Nullable Member containerOf(String part, RaceRecord race, int levels) {
    Set<String> tried =
        accessesOf(race)
            .flatMap(Owners::framesOf)
            .map(StackTraceElement::getClassName)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    for (String className : levels == 0 ? Set.<String>of() : tried) {
      List<FieldNode> fields = fieldsOf(className).filter(field -> mayHold(field, part)).toList();
      if (fields.isEmpty()
          || inherits(className, part)
          || !accessesOf(race).allMatch(access -> isInside(className, part, access))) {
        continue;
      }
      CoupledFields coupled = analyze(className, race);
      for (FieldNode field : fields) {
        boolean isContainer = field.desc.startsWith("[") || coupled.holdsNodes(field);
        Member member = isContainer ? memberOf(coupled.structureOf(field)) : null;
        if (member != null) {
          return Objects.requireNonNullElse(containerOf(className, race, levels - 1), member);
        }
      }
    }
    return null;
  }

  private boolean mayHold(FieldNode field, String part) {
    String element = CoupledFields.elementClassOf(field);
    return element != null && (inherits(part, element) || inherits(element, part));
  }

  /** Returns true if an access may be made by a class, or by a nested one such as its iterator. */
  private boolean isInside(String className, String part, AccessRecord access) {
    return (access.stack().length == 1 && isMethodOf(part, access.stack()[0]))
        || framesOf(access)
            .anyMatch(
                frame ->
                    isMethodOf(className, frame)
                        || (frame.getClassName().startsWith(className + '$')
                            && !isMethodOf(part, frame)));
  }

  /** Returns the structure whose own code uses an object from its array, such as an Object[]. */
  private @Nullable Member entryOfArray(String part, RaceRecord race) {
    Member member = arrayOnTheWay(race);
    return (member != null
            && part.startsWith(member.className() + '$')
            && accessesOf(race).allMatch(access -> isInside(member.className(), part, access)))
        ? member
        : null;
  }

  /** Returns the structure from whose array an access has taken the racing array or object. */
  private @Nullable Member arrayOnTheWay(RaceRecord race) {
    List<Holder> arrays = new ArrayList<>();
    accessesOf(race)
        .forEach(access -> arrays.addAll(new ObjectTrace(classes, race, access).nearestFields()));
    return arrays.stream()
        .filter(field -> !field.isStatic() && field.type().getDescriptor().startsWith("["))
        .map(field -> memberOf(field.qualifiedName(), race))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the field that holds the owner. If the accesses disagree, the first name is taken. The
   * compiler's field for an enclosing instance is not in the source, so it does not count.
   */
  private @Nullable Holder holderOf(Member member, RaceRecord race) {
    Holder first = null;
    for (AccessRecord access : accessesOf(race).toList()) {
      StackTraceElement[] stack = access.stack();
      int level = 0;
      while (level < stack.length && !isMethodOf(member.className(), stack[level])) {
        level++;
      }
      while (level + 1 < stack.length && isMethodOf(member.className(), stack[level + 1])) {
        level++;
      }
      Holder holder =
          level < stack.length
              ? ObjectTrace.ofReceiver(classes, stack, level).holder()
              : new ObjectTrace(classes, race, access)
                  .holderIn(className -> !inherits(className, member.className()));
      if (holder != null
          && !holder.name().startsWith("this$")
          && program.mayHold(holder.type().getClassName().replace("[]", ""), member.className())) {
        first = FindingContexts.first(first, holder);
      }
    }
    return first;
  }

  /**
   * Returns one owner for all races on a structure, although they may reach it by different fields.
   *
   * @param identity the identity hash of the owner; 0 if it is not known
   */
  private Owner name(Member member, @Nullable Holder holder, int identity) {
    String structure = member.structure();
    String byIdentity = structure + " " + identity;
    String byHolder = holder == null ? structure : structure + " " + holder.qualifiedName();
    Owner owner = known.getOrDefault(byIdentity, known.get(byHolder));
    if (owner == null) {
      String type = holder == null ? "" : holder.type().getClassName();
      owner =
          new Owner(
              inherits(type, member.className()) ? type : member.className(),
              holder == null ? null : holder.qualifiedName(),
              structure);
    }
    known.put(structure, owner);
    known.putIfAbsent(byHolder, owner);
    if (identity != 0) {
      known.put(byIdentity, owner);
    }
    return owner;
  }
}
