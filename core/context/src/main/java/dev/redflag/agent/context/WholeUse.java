package dev.redflag.agent.context;

import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.effects.FieldUses;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.VariableUse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Chooses the advice for a race from all uses of its field, and not only from its two accesses. */
final class WholeUse {
  /** The most classes of a package that are searched for uses of a field. */
  private static final int MAX_NEIGHBORS = 200;

  private final String field;
  private final Set<String> accessing;
  private final Map<CodeSymbol, List<CodeStep>> methods = new HashMap<>();
  private final Set<CodeSymbol> synchronizedMethods = new HashSet<>();
  private final FieldUses uses;
  private @Nullable VariableUse ofField;

  /** Whether no code that was not read can use the field. */
  private boolean isComplete;

  /** Reads the users of a field, given by its qualified name, and the classes of the accesses. */
  WholeUse(ProgramClasses classes, RaceRecord race, String field) {
    this.field = field;
    accessing = accessingClasses(race);
    String owner = field.substring(0, field.lastIndexOf('.'));
    String name = field.substring(owner.length() + 1);
    uses = new FieldUses(name, methods);
    Set<String> users = new HashSet<>(Set.of(owner));
    ClassNode declaring = classes.classFile(owner);
    int visible = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;
    List<String> neighbors = classes.loadedBeside(owner);
    int access =
        Stream.ofNullable(declaring)
            .flatMap(type -> type.fields.stream())
            .filter(declared -> declared.name.equals(name))
            .mapToInt(declared -> declared.access)
            .findFirst()
            .orElse(Opcodes.ACC_PUBLIC);
    boolean isPrivate = (access & Opcodes.ACC_PRIVATE) != 0;
    boolean readsPackage =
        (access & (visible | Opcodes.ACC_PRIVATE)) == 0 && neighbors.size() <= MAX_NEIGHBORS;
    isComplete = isPrivate || readsPackage;
    String nest = owner.split("\\$", -1)[0] + '$';
    neighbors.stream()
        .filter(other -> readsPackage || (other + '$').startsWith(nest))
        .filter(other -> classes.fieldsUsedBy(other).contains(field))
        .forEach(users::add);
    users.addAll(accessing);
    users.forEach(user -> read(classes.classFile(user)));
  }

  private static Set<String> accessingClasses(RaceRecord race) {
    Set<String> names = new HashSet<>();
    for (AccessRecord access : List.of(race.current(), race.earlier())) {
      for (int i = 0; i < Math.min(2, access.stack().length); i++) {
        names.add(access.stack()[i].getClassName());
      }
    }
    return names;
  }

  /** Returns true if the code that was read is also that of another race. */
  boolean fits(RaceRecord race, String otherField) {
    return field.equals(otherField) && accessing.equals(accessingClasses(race));
  }

  private void read(@Nullable ParsedClass type) {
    if (type == null) {
      return;
    }
    for (MethodNode method : type.methods) {
      CodeSymbol symbol = new CodeSymbol(type.name, method.name, method.desc);
      if ((method.access & (Opcodes.ACC_SYNCHRONIZED | Opcodes.ACC_STATIC))
          == Opcodes.ACC_SYNCHRONIZED) {
        synchronizedMethods.add(symbol);
      }
      List<CodeStep> steps = type.stepsOf(method);
      if (steps == null) {
        isComplete = false;
      } else {
        methods.put(symbol, steps);
      }
    }
  }

  /** Returns the advice for a race on the field or on its collection, or null if the usual fits. */
  @Nullable String advise(RaceRecord race, Finding finding) {
    if (finding.kind() != Finding.Kind.STATIC
        && (locksWrongInstance(race.current(), race.earlier())
            || locksWrongInstance(race.earlier(), race.current()))) {
      return Advice.ofField(RaceClass.UNORDERED, VariableUse.OTHER_INSTANCE);
    } else if (finding.kind() != Finding.Kind.OBJECT) {
      ofField = ofField == null ? uses.ofField() : ofField;
      return Advice.ofField(finding.raceClass(), ofField);
    }
    VariableUse use = uses.ofCollection();
    boolean allowsReplacement = use == VariableUse.SINGLE_STEPS || use == VariableUse.LOOP;
    return (allowsReplacement && !isComplete) ? null : Advice.ofCollection(finding.variable(), use);
  }

  private boolean locksWrongInstance(AccessRecord access, AccessRecord other) {
    if (access.stack().length == 0 || (other.locks() != null && other.locks().length == 0)) {
      return false;
    }
    StackTraceElement frame = access.stack()[0];
    return methods.entrySet().stream()
        .filter(method -> method.getKey().name().equals(frame.getMethodName()))
        .anyMatch(
            method ->
                method.getValue().stream()
                    .anyMatch(
                        step ->
                            step.line() == frame.getLineNumber()
                                && uses.isOfOtherInstance(step)
                                && step.symbol().owner().equals(method.getKey().owner())
                                && holdsOwnLock(method.getKey(), method.getValue(), step)));
  }

  /**
   * Returns true if a step is under the monitor of {@code this}, or a lock in one of its fields.
   */
  private boolean holdsOwnLock(CodeSymbol method, List<CodeStep> steps, CodeStep step) {
    return synchronizedMethods.contains(method)
        || step.locks().stream()
            .anyMatch(lock -> isOwn(steps, steps.get(lock).operands().get(0), 2));
  }

  private static boolean isOwn(List<CodeStep> steps, Sources value, int fields) {
    return value.ids().stream()
        .anyMatch(
            id ->
                id == Sources.parameter(0)
                    || (id >= 0
                        && fields > 0
                        && steps.get(id).opcode() == Opcodes.GETFIELD
                        && isOwn(steps, steps.get(id).operands().get(0), fields - 1)));
  }
}
