package dev.redflag.scan;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Candidate.Trait;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.effects.JdkEffects;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.instrument.roles.RoleFact;
import dev.redflag.scan.AccessLog.Manner;
import dev.redflag.scan.AccessLog.Variable;
import dev.redflag.scan.code.ScannedField;
import dev.redflag.scan.code.ScannedMethod;
import dev.redflag.scan.code.SharedClasses.Sign;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;

/**
 * Two accesses that no lock separates, with their pattern and rank.
 *
 * @param certainty from 0 to 1, how clearly the code shows that the variable is shared
 * @param weight from 0 to 1, what is left after the reasons to rank it last
 */
record Conflict(
    Variable variable, Cause cause, Side write, Side other, double certainty, double weight) {
  private static final double DOUBTFUL = 0.2;
  private static final double HARMLESS = 0.1;
  private static final int LIKELY_SCORE = 50;

  /** Code treats such a constant specially, by conditions that the scan does not evaluate. */
  private static final Pattern SENTINEL = Pattern.compile("(.*_)?(EMPTY|NO|NONE|NULL|ZERO)(_.*)?");

  /** At worst, these return a stale value. */
  private static final Set<String> GLANCES = Set.of("size", "isEmpty", "toPattern");

  enum Cause {
    NO_LOCK("all callers share it, and an operation changes it without a lock"),
    INSTANCE_LOCK("it is static, but each instance changes it under its own lock"),
    READ_LOCK("it is changed under a read lock, which several threads can hold at once"),
    MISSING_LOCK("it is changed under a lock, and used without that lock"),
    OTHER_LOCK("it is changed under one lock, and used under another"),
    TASK("a task uses it beside another thread, with no common lock");

    final String reason;

    Cause(String reason) {
      this.reason = reason;
    }
  }

  /** One of the two accesses. */
  record Side(Manner manner, CallTrace trace, boolean isDiagnostic) {
    /** Chooses the most telling of several like accesses. */
    static Optional<Side> of(Manner manner, Stream<CallTrace> traces) {
      return traces
          .map(trace -> new Side(manner, trace, !manner.isWrite() && onlyDescribes(trace)))
          .min(
              Comparator.comparing(Side::isDiagnostic)
                  .thenComparing(Side::glances)
                  .thenComparing(side -> !side.updates())
                  .thenComparing(Side::storesConstant)
                  .thenComparingInt(side -> side.trace.depth()));
    }

    /** Returns true for a read whose value only appears in a description or a log message. */
    private static boolean onlyDescribes(CallTrace trace) {
      return trace.entry().name.equals("toString")
          || trace.method().name.equals("toString")
          || isInLogStatement(trace)
          || (trace.caller() != null
              && trace.method().steps.size() <= 2
              && isInLogStatement(trace.caller()));
    }

    /** A call has the line of its name, so its arguments have that line or one of the next. */
    private static boolean isInLogStatement(CallTrace at) {
      List<CodeStep> steps = at.method().steps;
      int line = at.step().line();
      for (int i = (line > 0 && !at.step().isTested()) ? at.index() + 1 : steps.size();
          i < steps.size();
          i++) {
        CodeStep next = steps.get(i);
        if (next.isInstanceCall() && RoleFact.LOGGER.lists(next.symbol().owner())) {
          return next.line() <= line;
        } else if (next.line() > line + 3 || next.kind() == CodeStep.Kind.WRITE) {
          break;
        }
      }
      return false;
    }

    boolean glances() {
      return GLANCES.contains(trace.step().symbol().name());
    }

    boolean updates() {
      return trace.step().kind() == CodeStep.Kind.WRITE && trace.method().updates(trace.step());
    }

    /** Returns true for a write that resets a field, or switches something on. */
    boolean storesConstant() {
      CodeStep step = trace.step();
      return step.kind() == CodeStep.Kind.WRITE
          && Set.of(Sources.NULL, Sources.CONSTANT).containsAll(step.stored().ids())
          && !trace.method().initializes(step);
    }

    /** Returns true for a write that replaces a value with an argument, as a setter does. */
    boolean storesArgument() {
      CodeStep step = trace.step();
      return step.kind() == CodeStep.Kind.WRITE
          && trace.method().symbol.descriptor().endsWith("V")
          && step.stored().ids().stream().anyMatch(id -> Sources.parameter(id) >= 0)
          && !updates();
    }

    boolean handsOut() {
      return trace.step().kind() == CodeStep.Kind.RETURN;
    }

    /** A getter without any lock often serves only set-up or monitoring. */
    double weight() {
      ScannedMethod entry = trace.entry();
      return (entry.steps.size() == 2
              && entry.arity <= 1
              && !entry.is(Opcodes.ACC_SYNCHRONIZED)
              && !manner.isWrite())
          ? 0.6
          : 1;
    }

    Candidate.Use describe() {
      CodeSymbol call = trace.step().symbol();
      Task task = manner.timing().task();
      String operation =
          handsOut()
              ? "returning the live collection to the caller"
              : trace.step().kind() == CodeStep.Kind.CALL
                  ? "calling " + call.owner().replace('/', '.') + "." + call.name()
                  : null;
      return new Candidate.Use(
          manner.isWrite(),
          manner.guards().locks().stream().map(Object::toString).sorted().toList(),
          trace.frames(),
          trace.entry().is(Opcodes.ACC_STATIC) || trace.entry().isInitializer(),
          operation,
          task == null ? null : task.startedAt(),
          null);
    }
  }

  /** Returns true for a formatter, digest or similar object, which nearly every use changes. */
  static boolean isScratchObject(Variable variable) {
    return variable.object() != null
        && JdkEffects.isUnsafe(variable.object())
        && !JdkEffects.isCollection(variable.object());
  }

  boolean involvesTask() {
    return write.manner.timing().task() != null || other.manner.timing().task() != null;
  }

  /** Returns this conflict with the weight that its methods and their callers give it. */
  Conflict ranked(CodeWalk walk) {
    ObjectPath path = variable.path();
    boolean isSentinel =
        path.isStatic
            && path.fields.size() > 1
            && SENTINEL.matcher(path.fields.get(0).name).matches();
    boolean isHelper =
        Stream.of(write, other)
            .anyMatch(
                side ->
                    !side.manner.isLocked()
                        && side.manner.timing().task() == null
                        && walk.entries.isLockedByCallers(side.trace.entry()));
    double left =
        (other.isDiagnostic() || isHelper)
            ? HARMLESS
            : (isSentinel || (!isScratchObject(variable) && new Doubts(this, walk).suggestSetUp()))
                ? DOUBTFUL
                : 1;
    return new Conflict(variable, cause, write, other, certainty, left);
  }

  /** Returns true if the other access is a test that decides whether to go on to the write. */
  boolean isDoubleCheck() {
    return other.trace.step().isTested() && write.trace.passes(other.trace.method());
  }

  RaceClass pattern() {
    if (variable.object() != null) {
      return variable.object().equals(AccessLog.ARRAY)
          ? RaceClass.ARRAY_ELEMENT
          : RaceClass.COLLECTION_MISUSE;
    }
    String type = variable.path().last().symbol.descriptor();
    if (write.updates()) {
      return cause == Cause.MISSING_LOCK && !other.manner.isWrite()
          ? RaceClass.UNORDERED
          : RaceClass.LOST_UPDATE;
    } else if (type.equals("Z")) {
      return RaceClass.FLAG;
    } else if (!write.trace.method().initializes(write.trace.step())) {
      return RaceClass.UNORDERED;
    } else if (cause == Cause.MISSING_LOCK) {
      return other.trace.step().isTested() ? RaceClass.DOUBLE_CHECKED_LOCKING : RaceClass.UNORDERED;
    }
    return type.matches("I|Ljava/lang/(String|Integer|Long|Boolean|Class);")
        ? RaceClass.RACY_SINGLE_CHECK
        : RaceClass.LAZY_INITIALIZATION;
  }

  /** Returns the harm of the pattern, reduced by each reason to doubt that the accesses overlap. */
  int score() {
    double score =
        switch (pattern()) {
          case COLLECTION_MISUSE -> isScratchObject(variable) ? 100 : 90;
          case LOST_UPDATE -> 80;
          case DOUBLE_CHECKED_LOCKING -> 65;
          case LAZY_INITIALIZATION -> 40;
          case RACY_SINGLE_CHECK -> 15;
          default -> 55;
        };
    score *= weight * (0.4 + 0.6 * certainty);
    if (!isScratchObject(variable)) {
      score *=
          Math.pow(0.75, variable.path().fields.size() - (variable.path().passesElement ? 0 : 1));
      score *= weightOfPhase() * write.weight() * (write.equals(other) ? 1 : other.weight());
    }
    if (cause == Cause.MISSING_LOCK
        && pattern() != RaceClass.DOUBLE_CHECKED_LOCKING
        && write.trace.entry().equals(other.trace.entry())) {
      score *= 0.7; // The only writer may read without the lock.
    }
    return (int) (other.glances() ? score * 0.6 : score);
  }

  private double weightOfPhase() {
    if (cause == Cause.TASK || cause == Cause.NO_LOCK) {
      return 1;
    }
    boolean isGlobal = variable.path().isStatic;
    return switch (write.manner.phase()) {
      case REGISTRATION -> isGlobal ? 0.5 : 1;
      case SETTING -> isGlobal ? 0.5 : 0.7;
      default -> 1;
    };
  }

  /** Among equally harmful pairs, short traces and two different accesses explain the most. */
  int clarity() {
    return (write.equals(other) ? 0 : 1) - write.trace.depth() - other.trace.depth();
  }

  Candidate describe(CodeWalk walk, double share) {
    ObjectPath path = variable.path();
    String object = variable.object() == null ? null : variable.object().replace('/', '.');
    int score = (int) (score() * share);
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    if (isLikely(walk, score)) {
      traits.add(Trait.LIKELY);
    }
    if (path.last().is(Opcodes.ACC_STATIC)) {
      traits.add(Trait.STATIC);
    }
    return new Candidate(
        path.last().toString(),
        object,
        path.fields.stream().map(ScannedField::toString).toList(),
        (path.isKnownShared || cause == Cause.TASK) ? null : path.rootClass.toString(),
        pattern(),
        score,
        cause.reason,
        new Repair(this, walk).advise(object),
        write.describe(),
        other.describe(),
        null,
        null,
        traits);
  }

  /** A task or an annotation alone is too weak a sign of sharing. */
  private boolean isLikely(CodeWalk walk, int score) {
    ObjectPath path = variable.path();
    Sign sign = walk.shared.signOf(path.rootClass);
    boolean isShared =
        path.isStatic
            || (cause != Cause.NO_LOCK && cause != Cause.TASK)
            || (path.isKnownShared
                && (sign != Sign.DECLARED || walk.shared.isNamedByUser(path.rootClass)));
    return isShared
        && (pattern() == RaceClass.COLLECTION_MISUSE || pattern() == RaceClass.LOST_UPDATE)
        && score >= LIKELY_SCORE;
  }
}
