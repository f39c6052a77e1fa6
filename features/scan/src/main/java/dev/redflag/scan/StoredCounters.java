package dev.redflag.scan;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Candidate.Trait;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.instrument.roles.RoleFact;
import dev.redflag.scan.code.Declaration;
import dev.redflag.scan.code.EntryMethods;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedCode;
import dev.redflag.scan.code.ScannedField;
import dev.redflag.scan.code.ScannedMethod;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Finds the requests that add to a field of a stored row, without a version or any lock. Two such
 * requests share no Java object, so the walk does not see them.
 */
final class StoredCounters {
  private static final int SCORE = 75;
  private static final int MAX_DEPTH = 8;
  private static final Pattern ARITHMETIC =
      Pattern.compile("add|subtract|addExact|subtractExact|sum");
  private static final Pattern LOCKING_TEXT =
      Pattern.compile("(?i)for (no key )?update|SERIALIZABLE|UPDLOCK");

  private static final Pattern REACTIVE =
      Pattern.compile("Lreactor/|/mutiny/|/reactivex/|/reactivestreams/");

  private final ScannedCode code;
  private final EntryMethods entries;

  private final Map<ScannedField, Candidate> found = new LinkedHashMap<>();
  private final Map<ScannedMethod, Boolean> locking = new HashMap<>();

  private StoredCounters(CodeWalk walk) {
    code = walk.code;
    entries = walk.entries;
  }

  static List<Candidate> in(CodeWalk walk) {
    StoredCounters counters = new StoredCounters(walk);
    List<ScannedMethod> handlers = new ArrayList<>();
    for (ScannedClass type : walk.code.classes()) {
      for (ScannedMethod method : type.methods.values()) {
        if (walk.entries.roleOf(method).handlesRequests()) {
          handlers.add(method);
        }
      }
    }
    handlers.forEach(counters::follow);
    return List.copyOf(counters.found.values());
  }

  private record Call(ScannedMethod method, @Nullable CallTrace caller) {}

  /** Notes the counters of one request, unless it takes a lock anywhere. */
  private void follow(ScannedMethod handler) {
    Map<ScannedField, CallTrace> counters = new LinkedHashMap<>();
    Set<String> updated = new HashSet<>();
    boolean saves = false;
    Set<ScannedMethod> seen = new HashSet<>(Set.of(handler));
    Deque<Call> left = new ArrayDeque<>(List.of(new Call(handler, null)));
    while (!left.isEmpty()) {
      Call call = left.remove();
      ScannedMethod method = call.method;
      if (locking.computeIfAbsent(method, this::locksRows)) {
        return;
      }
      for (CodeStep step : method.steps) {
        CallTrace trace = new CallTrace(method, step, call.caller);
        if (trace.locks() || isOnNewObject(method, step)) {
          continue;
        }
        saves |= DetachedEntities.saves(method, step);
        if (isUpdateByMapper(step)) {
          Stream.of(Type.getArgumentTypes(step.symbol().descriptor()))
              .forEach(row -> updated.add(row.getInternalName()));
        }
        ScannedField counter = counterAt(method, step);
        if (counter != null && method.owner.isChecked) {
          counters.putIfAbsent(counter, trace);
        } else if ((step.kind() == CodeStep.Kind.CALL || step.kind() == CodeStep.Kind.LAMBDA)
            && trace.depth() < MAX_DEPTH) {
          code.targets(step.symbol()).stream()
              .filter(seen::add)
              .forEach(target -> left.add(new Call(target, trace)));
        }
      }
    }
    counters
        .entrySet()
        .removeIf(counter -> !isStored(counter.getValue().step().symbol().owner(), updated));
    if (!saves) {
      counters.values().removeIf(new DetachedEntities(code)::isDetachedAt);
    }
    counters.forEach((field, trace) -> add(field, use(field, trace), canRehearse(trace)));
  }

  /** The write of a candidate is one that a rehearsal can reach, if there is any. */
  private void add(ScannedField field, Candidate.Use use, boolean canRehearse) {
    Candidate known = found.get(field);
    if (known == null) {
      found.put(field, describe(field, use, use, canRehearse));
      return;
    }
    boolean couldRehearse = !known.traits().contains(Trait.BEYOND_REHEARSAL);
    if (canRehearse && !couldRehearse) {
      found.put(field, describe(field, use, known.write(), true));
    } else if (known.write().equals(known.other())) {
      found.put(field, describe(field, known.write(), use, couldRehearse));
    }
  }

  /** A rehearsal sees only what the call's own thread loads and stores through JDBC. */
  private boolean canRehearse(CallTrace write) {
    boolean isDocument =
        code.ancestors(write.step().symbol().owner()).stream()
            .anyMatch(type -> type.annotations.contains("Document"));
    return !isDocument
        && !isLoadedBeforeRequest(write, 0)
        && write
            .outwards()
            .map(CallTrace::method)
            .noneMatch(
                method ->
                    REACTIVE.matcher(method.symbol.descriptor()).find()
                        || entries.roleOf(method).facts().contains(RoleFact.ASYNCHRONOUS));
  }

  /** Returns true if an operand of a step is an argument of the request's handler. */
  private static boolean isLoadedBeforeRequest(CallTrace at, int operand) {
    CallTrace caller = at.caller();
    return at.step().kind() != CodeStep.Kind.LAMBDA
        && at.step().operands().get(operand).ids().stream()
            .map(Sources::parameter)
            .anyMatch(
                index -> index >= 0 && (caller == null || isLoadedBeforeRequest(caller, index)));
  }

  private boolean isUpdateByMapper(CodeStep step) {
    ScannedClass type = code.find(step.symbol().owner());
    return step.opcode() == Opcodes.INVOKEINTERFACE
        && step.symbol().name().startsWith("update")
        && type != null
        && (RoleFact.MAPPER.lists(type.name) || type.annotations.contains("Mapper"));
  }

  /**
   * An entity is stored by itself, and another object only if the request passes it to a mapper.
   */
  private boolean isStored(String type, Set<String> updated) {
    return code.ancestors(type).stream()
        .anyMatch(
            above ->
                updated.contains(above.name)
                    || above.annotations.stream().anyMatch(RoleFact.ENTITY::lists));
  }

  private static boolean isOnNewObject(ScannedMethod method, CodeStep step) {
    return (step.isInstanceCall() || step.opcode() == Opcodes.PUTFIELD)
        && method.producers(step.operands().get(0)).stream()
            .anyMatch(made -> made.opcode() == Opcodes.NEW || made.symbol().name().equals("build"));
  }

  private boolean locksRows(ScannedMethod method) {
    return declaresLock(method)
        || declaresLock(method.owner)
        || method.steps.stream().anyMatch(this::locksRows);
  }

  private boolean locksRows(CodeStep step) {
    String owner = step.symbol().owner();
    if (step.kind() == CodeStep.Kind.LOCK) {
      return step.opcode() != Opcodes.MONITORENTER;
    } else if (step.kind() == CodeStep.Kind.READ) {
      return owner.contains("/LockMode") || owner.endsWith("/LockOptions");
    }
    ScannedClass type = code.find(owner);
    ScannedMethod named = type == null ? null : type.methods.get(step.symbol().signature());
    return step.kind() == CodeStep.Kind.CALL
        && (RoleFact.ROW_LOCK.lists(step.symbol().name())
            || (named != null && declaresLock(named)));
  }

  private static boolean declaresLock(Declaration declaration) {
    return declaration.annotations.stream().anyMatch(name -> name.contains("Lock"))
        || declaration.annotationValues().stream().anyMatch(LOCKING_TEXT.asPredicate());
  }

  /** Returns the unversioned field that a step sets to its own value plus or minus something. */
  private @Nullable ScannedField counterAt(ScannedMethod method, CodeStep step) {
    if (step.operands().size() != 2
        || (step.opcode() != Opcodes.PUTFIELD && !step.isInstanceCall())) {
      return null;
    }
    ScannedField field = fieldOf(step, CodeStep.Kind.WRITE);
    return (field != null
            && isUnversioned(step.symbol().owner(), field)
            && adds(method, step, step.stored(), field, false, 0))
        ? field
        : null;
  }

  /** Returns the field that a step accesses, directly or through a plain getter or setter. */
  private @Nullable ScannedField fieldOf(CodeStep step, CodeStep.Kind kind) {
    if (step.kind() == kind) {
      return code.field(step.symbol());
    }
    ScannedMethod accessor =
        step.isInstanceCall() ? code.method(step.symbol().owner(), step.symbol()) : null;
    return (accessor != null && accessor.steps.size() == 2 && accessor.steps.get(0).kind() == kind)
        ? code.field(accessor.steps.get(0).symbol())
        : null;
  }

  private boolean adds(
      ScannedMethod method,
      CodeStep write,
      Sources value,
      ScannedField field,
      boolean isSum,
      int depth) {
    boolean inSum = isSum || value.has(Sources.SUM);
    for (CodeStep made : method.producers(value)) {
      if (field.equals(fieldOf(made, CodeStep.Kind.READ))) {
        return inSum && made.operands().equals(write.operands().subList(0, 1));
      }
      boolean computes =
          made.kind() == CodeStep.Kind.CALL
              && made.symbol().owner().matches("java/(lang|math)/.*")
              && depth < MAX_DEPTH;
      boolean sums = inSum || ARITHMETIC.matcher(made.symbol().name()).matches();
      if (computes
          && made.operands().stream()
              .anyMatch(operand -> adds(method, write, operand, field, sums, depth + 1))) {
        return true;
      }
    }
    return false;
  }

  private boolean isUnversioned(String type, ScannedField field) {
    return !field.annotations.contains("Transient")
        && !field.is(Opcodes.ACC_TRANSIENT | Opcodes.ACC_STATIC)
        && code.ancestors(type).stream().noneMatch(StoredCounters::hasVersion);
  }

  private static boolean hasVersion(ScannedClass type) {
    return declaresLock(type)
        || type.fields.values().stream().anyMatch(field -> field.annotations.contains("Version"))
        || type.methods.values().stream()
            .anyMatch(getter -> getter.annotations.contains("Version"));
  }

  private static Candidate.Use use(ScannedField field, CallTrace trace) {
    String table = field.owner.annotationText("Table", "name", "value");
    table = table == null ? field.owner.annotationText("TableName", "value") : table;
    table = table == null ? field.owner.annotationText("Entity", "name") : table;
    return new Candidate.Use(
        true,
        List.of(),
        trace.frames(),
        false,
        "adding to the value that it has loaded",
        null,
        table == null ? field.owner.name.replaceAll(".*[/$]", "") : table);
  }

  private static Candidate describe(
      ScannedField field, Candidate.Use one, Candidate.Use other, boolean canRehearse) {
    return new Candidate(
        field.toString(),
        null,
        List.of(field.toString()),
        null,
        RaceClass.LOST_UPDATE,
        SCORE,
        "a request loads the row, adds to this field and stores it, with no version or lock",
        "add a version column, lock the row when it is loaded, or add in one UPDATE statement",
        one,
        other,
        null,
        null,
        canRehearse ? Set.of(Trait.LIKELY) : Set.of(Trait.LIKELY, Trait.BEYOND_REHEARSAL));
  }
}
