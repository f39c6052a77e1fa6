package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.effects.JdkEffects;
import dev.redflag.instrument.effects.JdkEffects.Effect;
import dev.redflag.scan.CodeWalk.Exit;
import dev.redflag.scan.Guards.Held;
import dev.redflag.scan.Referent.Closure;
import dev.redflag.scan.Referent.Untracked;
import dev.redflag.scan.Referent.View;
import dev.redflag.scan.code.EntryMethods.Phase;
import dev.redflag.scan.code.FieldContents;
import dev.redflag.scan.code.FieldContents.Trait;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.TaskCalls.Start;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Models the calls of code that was not scanned, mainly of the JDK. */
record LibraryCalls(WalkPoint at) {
  private static final Set<String> VIEWS =
      names(
          "keySet values entrySet subList headMap tailMap subMap headSet tailSet subSet descendingMap descendingSet navigableKeySet reversed writeLock");
  private static final Set<String> ITERATIONS =
      names("iterator listIterator descendingIterator stream");
  private static final Set<String> LOOKUPS =
      names("get getOrDefault computeIfAbsent next getFirst getLast");

  /** After one of these, the thread may be the only one to go on. */
  private static final Set<String> GATES =
      names(
          "compareAndSet getAndSet acquire tryAcquire acquireUninterruptibly holdsLock isHeldByCurrentThread getReadHoldCount lock lock$default enter enterWhen inEventLoop");

  /**
   * These run a callback in a thread that the scan does not distinguish from other such threads.
   */
  private static final Pattern DEFERS =
      Pattern.compile(
          ".*(Executor\\w*|Scheduler|Pool)\\..*|.*\\.(\\w+Async|invokeLater|(launch|async)\\$default)");

  /** The operand that each of these methods fills, if it is an array. */
  private static final Map<String, Integer> FILLS =
      Map.of(
          "arraycopy",
          2,
          "fill",
          0,
          "sort",
          0,
          "read",
          1,
          "readFully",
          1,
          "nextBytes",
          1,
          "getChars",
          3);

  private static Set<String> names(String list) {
    return Set.of(list.split(" "));
  }

  Exit call(CodeStep step, List<Referent> arguments) {
    CodeSymbol call = step.symbol();
    int receivers = step.opcode() == Opcodes.INVOKESTATIC ? 0 : 1;
    Referent first = arguments.isEmpty() ? Untracked.UNKNOWN : arguments.get(0);
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.get(i) instanceof Closure callback && i >= receivers) {
        runCallback(callback, call, i - receivers, first);
      } else if (arguments.get(i) instanceof ObjectPath array
          && !array.isElement
          && array.isOwnArray(at.walk().contents)) {
        if (call.owner().startsWith("java/") && FILLS.containsKey(call.name())) {
          at.record(array, AccessLog.ARRAY, FILLS.get(call.name()) == i);
        }
      } else {
        access(arguments.get(i), call, i + 1 - receivers);
      }
    }
    Guards after =
        (GATES.contains(call.name()) && (step.isTested() || !call.name().equals("getAndSet")))
            ? Guards.NONE.with(Held.UNKNOWN)
            : (first instanceof ObjectPath && call.owner().startsWith("java/util/concurrent/"))
                ? Guards.NONE.acquired()
                : Guards.NONE;
    return new Exit(resultOf(call, first), after);
  }

  /** Records that the caller of an entry can read a collection after all locks are released. */
  void handOut(Referent value) {
    ObjectPath path = Referent.pathOf(value);
    String type = unsafeClass(path, "");
    if (path != null
        && type != null
        && JdkEffects.isCollection(type)
        && !has(path, Trait.SYNCHRONIZED_WRAPPER)) {
      at.record(path, type, false);
    }
  }

  /** Records the effect on an argument, or on the receiver if the number is 0. */
  private void access(Referent value, CodeSymbol call, int number) {
    ObjectPath path = Referent.pathOf(value);
    String type = unsafeClass(path, number == 0 ? call.owner() : "");
    if (path == null || type == null) {
      return;
    }
    Effect effect =
        number == 0 ? JdkEffects.onReceiver(type, call) : JdkEffects.onArgument(call, number);
    boolean writes =
        effect == Effect.WRITE || (has(path, Trait.ACCESS_ORDER) && call.name().equals("get"));
    boolean locksItself =
        has(path, Trait.SYNCHRONIZED_WRAPPER) && !ITERATIONS.contains(call.name());
    if (effect != Effect.NONE
        && !(effect == Effect.WRITE && value instanceof View view && view.isReadOnly())) {
      (locksItself ? at.under(at.guards().with(new Held(path, false))) : at)
          .record(path, type, writes);
    }
  }

  private boolean has(ObjectPath path, Trait trait) {
    return path.has(trait, at.walk().contents);
  }

  private @Nullable String unsafeClass(@Nullable ObjectPath path, String named) {
    if (path == null || path.isRoot()) {
      return null;
    }
    FieldContents all = at.walk().contents;
    return all.unsafeClass(
        path.contents(all), path.isElement ? named : path.last().symbol.valueClass());
  }

  private Referent resultOf(CodeSymbol call, Referent first) {
    ObjectPath path = Referent.pathOf(first);
    String name = call.name();
    if (name.equals("clone") || name.equals("newInstance")) {
      return Untracked.FRESH;
    } else if (name.startsWith("synchronized") && first == Untracked.FRESH) {
      return first;
    } else if (path != null && call.owner().equals("kotlin/Lazy")) {
      return path.element();
    } else if (path == null || !call.owner().startsWith("java/") || call.valueClass().isEmpty()) {
      return Untracked.UNKNOWN;
    } else if (name.startsWith("unmodifiable") || name.equals("readLock")) {
      return new View(path, true);
    } else if (VIEWS.contains(name) || ITERATIONS.contains(name)) {
      return first instanceof View ? first : new View(path, false);
    } else if (call.owner().equals("java/util/Map$Entry")) {
      return name.equals("getValue") ? first : Untracked.UNKNOWN;
    }
    return (LOOKUPS.contains(name)
            && call.owner().startsWith("java/util/")
            && !call.owner().startsWith("java/util/function/"))
        ? path.element()
        : Untracked.UNKNOWN;
  }

  /** A class with a thread of its own runs there what it queues, or keeps for other classes. */
  void store(Closure callback, boolean isQueued) {
    ScannedClass keeper = at.trace().method().owner;
    ScannedClass author = at.walk().code.find(callback.creation().symbol().owner());
    if (author != null
        && (callback.creation().kind() == CodeStep.Kind.LAMBDA
            || (author.isAnonymous
                && !at.walk().code.externalBase(author.name).equals("java/lang/Thread")))
        && at.walk().tasks.runsThreads(keeper)
        && (isQueued || !author.nest.equals(keeper.nest))) {
      new TaskLaunch(at, Start.HANDLER, List.of()).run(callback);
    }
  }

  private void runCallback(Closure callback, CodeSymbol call, int parameter, Referent receiver) {
    Type[] parameters = Type.getArgumentTypes(call.descriptor());
    if (parameter >= parameters.length
        || parameters[parameter].getDescriptor().equals("Ljava/lang/Object;")) {
      store(callback, call.owner().startsWith("java/util/concurrent/"));
      return;
    }
    if (DEFERS.matcher(call.owner() + "." + call.name()).matches()) {
      new CallDispatch(new WalkPoint(at.walk(), at.trace(), Guards.NONE, Timing.of(Phase.TASK)))
          .run(callback, List.of());
      return;
    }
    ObjectPath path = Referent.pathOf(receiver);
    boolean mayLock =
        (call.name().startsWith("compute")
                || call.name().equals("merge")
                || call.name().contains("Lock"))
            && unsafeClass(path, "") == null;
    boolean getsElements = call.name().equals("forEach") && !call.owner().endsWith("Map");
    WalkPoint inside =
        (mayLock || (path != null && has(path, Trait.SYNCHRONIZED_WRAPPER)))
            ? at.under(at.guards().with(Held.UNKNOWN))
            : at;
    new CallDispatch(inside)
        .run(
            callback, List.of((path != null && getsElements) ? path.element() : Untracked.UNKNOWN));
  }
}
