package dev.redflag.scan;

import dev.redflag.instrument.config.NamePattern;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.scan.Referent.Untracked;
import dev.redflag.scan.code.EntryMethods;
import dev.redflag.scan.code.EntryMethods.Phase;
import dev.redflag.scan.code.FieldContents;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedCode;
import dev.redflag.scan.code.ScannedMethod;
import dev.redflag.scan.code.SharedClasses;
import dev.redflag.scan.code.SharedClasses.Sign;
import dev.redflag.scan.code.TaskCalls.Start;
import dev.redflag.scan.code.TaskStarts;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/**
 * Follows all calls from the entry methods. Each method is visited once per context, and the number
 * of its contexts is limited, so the time is linear in the size of the code.
 */
final class CodeWalk {
  private static final int MAX_CONTEXTS = 256;

  /** Deeper calls are visited later, and their callers do not learn their results. */
  private static final int MAX_NESTING = 64;

  record Context(ScannedMethod method, List<Referent> arguments, Guards guards, Timing timing) {
    /**
     * Contexts are hot keys, and a record's generated methods are slow without the optimizing JIT.
     */
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Context that
          && method.equals(that.method)
          && timing.equals(that.timing)
          && arguments.equals(that.arguments)
          && Objects.equals(guards, that.guards);
    }

    @Override
    public int hashCode() {
      return 31 * (method.hashCode() + arguments.hashCode())
          + 7 * guards.locks().hashCode()
          + timing.hashCode();
    }
  }

  /** What a call returns, which locks it leaves held, and whether it has synchronized. */
  record Exit(Referent value, Guards guards) {
    static final Exit UNKNOWN = new Exit(Untracked.UNKNOWN, Guards.NONE);
  }

  /** What the walk knows about the calls of one method. */
  private static final class Visits {
    final Map<Context, Exit> exits = new HashMap<>(2);

    /** The calls that access no shared state. Other locks or phases need no further visit. */
    final Map<List<Referent>, Exit> inert = new HashMap<>(2);

    /** The bodies of the tasks that call it. */
    final Set<Object> tasks = new HashSet<>(2);
  }

  final ScannedCode code;
  final FieldContents contents;
  final SharedClasses shared;
  final EntryMethods entries;
  final TaskStarts tasks;

  /** The bodies of the tasks that the walk has started. */
  final Set<Object> started = new HashSet<>();

  final AccessLog log = new AccessLog();

  private final Set<Context> entryContexts = new LinkedHashSet<>();
  private final Map<ScannedMethod, Visits> visited = new HashMap<>();
  private final Map<ScannedClass, ObjectPath> instances = new HashMap<>();
  private final Map<ScannedClass, ObjectPath> statics = new HashMap<>();
  private final Map<ScannedClass, ObjectPath> locals = new HashMap<>();
  private final Deque<Runnable> deferred = new ArrayDeque<>();
  private final Set<ScannedMethod> limited = new LinkedHashSet<>();
  private int nesting;

  /** Counts the accesses, and the calls that may lead to one. */
  long effects;

  CodeWalk(ScannedCode code, NamePattern threadSafe) {
    this.code = code;
    contents = new FieldContents(code);
    tasks = new TaskStarts(code, contents);
    shared = new SharedClasses(code, contents, tasks, threadSafe);
    entries = new EntryMethods(code, shared, tasks);
  }

  /** Fills the log, and returns the methods that had too many contexts. */
  List<String> run() {
    for (ScannedClass type : code.classes()) {
      for (ScannedMethod method : entries.of(type)) {
        Referent receiver = method.isInitializer() ? Untracked.FRESH : instanceOf(type);
        entryContexts.add(
            contextOf(
                method,
                method.is(Opcodes.ACC_STATIC) ? List.of() : List.of(receiver),
                Guards.NONE,
                Timing.of(entries.phaseOf(method))));
      }
    }
    entryContexts.forEach(this::visitFully);
    for (ScannedClass type : tasks.taskClasses()) {
      ScannedMethod body = tasks.bodyOf(type.name);
      if (body != null
          && !started.contains(body)) { // Its users start it, and as often as they like.
        Task task =
            new Task(Start.THREAD, body, null, 0, body, type, null, 0, Set.of(Task.Trait.REPEATED));
        visitFully(contextOf(body, List.of(instanceOf(type)), Guards.NONE, Timing.in(task)));
      }
    }
    // Nothing shows when a stored callback runs, so only what is never a setting counts in it.
    for (ScannedClass type : code.classes()) {
      for (ScannedMethod method : type.methods.values()) {
        if (!visited.containsKey(method)
            && (type.isAnonymous
                ? method.is(Opcodes.ACC_PUBLIC)
                : method.name.startsWith("lambda$static$"))) {
          visitFully(contextOf(method, List.of(), Guards.NONE, Timing.of(Phase.SETTING)));
        }
      }
    }
    return limited.stream().map(ScannedMethod::toString).distinct().toList();
  }

  private void visitFully(Context context) {
    visit(context, null);
    while (!deferred.isEmpty()) {
      deferred.remove().run();
    }
  }

  /** Returns the shared instance of a class, if there is a sign that it has one. */
  Referent instanceOf(@Nullable ScannedClass type) {
    Sign sign = shared.signOf(type);
    return (type == null || sign == Sign.NONE)
        ? Untracked.UNKNOWN
        : instances.computeIfAbsent(
            type,
            key -> new ObjectPath(key, false, sign.isByDesign() || sign == Sign.STATIC, false));
  }

  /** Returns the path of a new object that its method gives to tasks. */
  Referent local(ScannedMethod method, CodeStep creation) {
    return locals
        .computeIfAbsent(method.owner, key -> new ObjectPath(key, false, false, true))
        .field(contents.local(method, creation));
  }

  /** Returns true if one of some task bodies calls a method, and nothing but tasks does. */
  boolean isPartOf(Set<Object> bodies, ScannedMethod method) {
    return !Collections.disjoint(tasksCalling(method), bodies)
        && entries.callersOf(method).stream().noneMatch(caller -> tasksCalling(caller).isEmpty());
  }

  private Set<Object> tasksCalling(ScannedMethod method) {
    Visits visits = visited.get(method);
    return visits == null ? Set.of() : visits.tasks;
  }

  Referent classObject(@Nullable ScannedClass type) {
    return type == null
        ? Untracked.UNKNOWN
        : statics.computeIfAbsent(type, key -> new ObjectPath(key, true, true, false));
  }

  /** Returns a context without the details that make no difference to the method. */
  Context contextOf(ScannedMethod method, List<Referent> given, Guards guards, Timing timing) {
    Referent[] arguments = new Referent[method.arity];
    for (int i = 0; i < arguments.length; i++) {
      Referent value = i < given.size() ? given.get(i) : Untracked.UNKNOWN;
      boolean staysFresh =
          value == Untracked.FRESH
              && (i == 0 || method.is(Opcodes.ACC_PRIVATE))
              && shared.signOf(method.owner) != Sign.NONE;
      boolean isText =
          value instanceof ObjectPath path
              && !path.isRoot()
              && path.last().symbol.valueClass().equals("java/lang/String");
      boolean isIdle = value instanceof Referent.Constant && !method.isSwitch(i);
      arguments[i] =
          (isText || isIdle || (value instanceof Untracked && !staysFresh))
              ? Untracked.UNKNOWN
              : value;
    }
    return new Context(method, List.of(arguments), guards, timing);
  }

  /** Most calls have guards, which saves the lookup. */
  private boolean isEntry(Context context) {
    return !context.guards.hasAcquired()
        && context.guards.locks().isEmpty()
        && entryContexts.contains(context);
  }

  Exit visit(Context context, @Nullable CallTrace caller) {
    Visits visits = visited.computeIfAbsent(context.method, key -> new Visits());
    Task task = context.timing.task();
    if (task != null) {
      visits.tasks.add(task.body());
    }
    Exit exit = visits.inert.get(context.arguments);
    // An entry that returns a shared object hands it out, which is an access.
    if (exit != null && (exit.value instanceof Untracked || !isEntry(context))) {
      return exit;
    }
    Map<Context, Exit> known = visits.exits;
    long before = effects++;
    exit = known.get(context);
    if (exit != null) {
      return exit;
    }
    boolean isEntry = isEntry(context);
    if (known.size() >= MAX_CONTEXTS && !isEntry) {
      limited.add(context.method);
      return Exit.UNKNOWN;
    } else if (nesting == MAX_NESTING) {
      deferred.add(() -> visit(context, caller));
      return Exit.UNKNOWN;
    }
    known.put(context, Exit.UNKNOWN); // This is what a recursive call gets.
    nesting++;
    exit = new MethodWalk(this, context, isEntry ? null : caller).run();
    nesting--;
    known.put(context, exit);
    if (effects == before + 1) {
      effects = before;
      visits.inert.put(context.arguments, exit);
    }
    return exit;
  }
}
