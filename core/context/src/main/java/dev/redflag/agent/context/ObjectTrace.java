package dev.redflag.agent.context;

import dev.redflag.agent.context.HolderSearch.Holder;
import dev.redflag.agent.context.ProgramCode.Code;
import dev.redflag.agent.context.ProgramCode.Operand;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Follows the object of an access backward: through fields, into getters, and up the stack trace
 * through parameters. The code may allow several routes, and an answer needs all of them to agree.
 */
final class ObjectTrace {
  private static final int MAX_STEPS = 200;

  /** The methods that return a part of their first argument. */
  private static final Set<String> REFLECTIVE_READS =
      Set.of(
          "java/lang/reflect/Field.get",
          "java/lang/reflect/Method.invoke",
          "java/lang/invoke/MethodHandle.invoke",
          "java/lang/invoke/MethodHandle.invokeExact");

  /** Where a route starts. */
  private enum Root {
    STATIC_FIELD,
    /** A new object that its thread gives to nobody. */
    PRIVATE_OBJECT,
    /** An argument of a constructor whose caller is not known. */
    CONSTRUCTOR_ARGUMENT,
    UNKNOWN
  }

  /**
   * A way to the object.
   *
   * @param fields the fields that it passes, the object's own first
   * @param isDirect whether the first field holds the object itself, and not a container of it
   * @param isPassedOn whether the code also stores an object of the route, or passes it to a call
   */
  private record Route(
      List<Holder> fields, boolean isDirect, boolean isPassedOn, Root root, Custody custody) {
    Route through(FieldInsnNode field) {
      Holder holder = Holder.of(field);
      return HolderSearch.isCaptured(field)
          ? indirect()
          : new Route(
              Stream.concat(fields.stream(), Stream.of(holder)).toList(),
              isDirect,
              isPassedOn,
              root,
              custody);
    }

    Route indirect() {
      return new Route(
          fields, isDirect && !fields.isEmpty(), isPassedOn, root, custody.contained());
    }

    Route from(Root start) {
      return new Route(fields, isDirect, isPassedOn, start, custody);
    }

    Route in(Custody next) {
      return new Route(fields, isDirect, isPassedOn, root, next);
    }
  }

  /**
   * Where the parameters of the current method come from: from a call whose result is being
   * followed, or else from the frame after a level of the stack trace.
   */
  private record Caller(@Nullable Operand call, @Nullable Caller outer, int level) {
    static final Caller UNKNOWN = new Caller(null, null, Integer.MAX_VALUE - 1);
  }

  private final ProgramCode program;
  private final Predicate<String> isOfProject;
  private final StackTraceElement[] stack;
  private final List<Route> routes = new ArrayList<>();
  private int steps;

  ObjectTrace(ProgramClasses classes, RaceRecord race, AccessRecord access) {
    this(
        classes,
        access.stack(),
        new RacingOperands(new ProgramCode(classes::classFile), race, access).find(),
        Custody.of(race));
  }

  private ObjectTrace(
      ProgramClasses classes,
      StackTraceElement[] stack,
      RacingOperands.Start first,
      Custody custody) {
    this.program = new ProgramCode(classes::classFile);
    this.isOfProject = classes::isOfProject;
    this.stack = stack;
    Route start = new Route(List.of(), true, false, Root.UNKNOWN, custody);
    for (Operand operand : first.operands()) {
      routes.addAll(follow(operand, new Caller(null, null, first.level()), start));
    }
  }

  /** Follows the object whose method runs at a level of a stack trace. */
  static ObjectTrace ofReceiver(ProgramClasses classes, StackTraceElement[] stack, int level) {
    List<Operand> receivers = receiversOf(new ProgramCode(classes::classFile), stack, level);
    return new ObjectTrace(
        classes, stack, new RacingOperands.Start(level + 1, receivers), Custody.NONE);
  }

  private static List<Operand> receiversOf(
      ProgramCode program, StackTraceElement[] stack, int level) {
    List<Operand> receivers = new ArrayList<>();
    for (Operand use : program.onLine(stack, level + 1)) {
      if (use.user() instanceof MethodInsnNode call
          && call.getOpcode() != Opcodes.INVOKESTATIC
          && call.name.equals(stack[level].getMethodName())) {
        receivers.add(new Operand(use.code(), call, Type.getArgumentCount(call.desc)));
      }
    }
    return receivers;
  }

  /** Returns the field nearest to the object on each route that has one. */
  List<Holder> nearestFields() {
    return routes.stream().flatMap(route -> route.fields.stream().limit(1)).distinct().toList();
  }

  /** Returns the field that holds the object. */
  @Nullable Holder holder() {
    return agreed(route -> route.isDirect ? route.fields.stream() : Stream.empty());
  }

  /** Returns the field nearest to the object among those of some classes. */
  @Nullable Holder holderIn(Predicate<String> classes) {
    return agreed(route -> route.fields.stream().filter(field -> classes.test(field.className())));
  }

  /** Returns the field farthest from the object among those of some classes. */
  @Nullable Holder outermostIn(Predicate<String> classes) {
    return agreed(
        route ->
            route.fields.stream()
                .filter(field -> classes.test(field.className()))
                .reduce((inner, outer) -> outer)
                .stream());
  }

  private @Nullable Holder agreed(Function<Route, Stream<Holder>> fields) {
    List<@Nullable Holder> found = new ArrayList<>();
    routes.forEach(route -> found.add(fields.apply(route).findFirst().orElse(null)));
    return found.stream().distinct().count() == 1 ? found.get(0) : null;
  }

  /**
   * Returns the classes of the library's objects between the racing location and what the project
   * has handed over, innermost first. Returns null unless every route leads to the project's code.
   */
  @Nullable List<String> keepers() {
    return (routes.isEmpty() || !routes.stream().allMatch(route -> route.custody.isHandedOver()))
        ? null
        : knownKeepers();
  }

  /** Returns the classes of the keepers that the routes have passed, wherever they end. */
  List<String> knownKeepers() {
    return routes.stream().flatMap(route -> route.custody.classes()).distinct().toList();
  }

  /**
   * Returns true if the project cannot have shared the object, because it comes from a library's
   * static field, or lies behind an object that only this thread has.
   */
  boolean isSharedByLibrary() {
    return !routes.isEmpty()
        && routes.stream()
            .allMatch(
                route ->
                    route.root == Root.PRIVATE_OBJECT
                        || (route.root == Root.STATIC_FIELD
                            && !isOfProject.test(
                                route.fields.get(route.fields.size() - 1).className())));
  }

  private List<Route> follow(Operand operand, Caller caller, Route before) {
    Route route =
        isOfProject.test(nameOf(operand.code())) ? before.in(before.custody.inProject()) : before;
    List<AbstractInsnNode> sources =
        new ArrayList<>(operand.code().sources().operand(operand.user(), operand.depth()));
    if (sources.stream().anyMatch(source -> source instanceof FieldInsnNode)) {
      // Lazy initialization stores the new object in the field that it has read.
      sources.removeIf(source -> source.getOpcode() == Opcodes.NEW);
    }
    if (++steps > MAX_STEPS) {
      return List.of(route);
    }
    return sources.stream()
        .filter(source -> source.getOpcode() != Opcodes.ACONST_NULL)
        .filter(
            source ->
                route.custody.classesAtHand().allMatch(type -> program.mayProduce(source, type)))
        .flatMap(source -> follow(operand.code(), source, caller, route).stream())
        .toList();
  }

  private List<Route> followAll(List<Operand> operands, Caller caller, Route route) {
    return operands.isEmpty()
        ? List.of(route)
        : operands.stream().flatMap(operand -> follow(operand, caller, route).stream()).toList();
  }

  private List<Route> follow(Code code, AbstractInsnNode source, Caller caller, Route before) {
    if (source instanceof VarInsnNode parameter) {
      return followParameter(code, parameter, caller, before);
    } else if (source instanceof FieldInsnNode field) {
      return followField(code, field, caller, before.through(field));
    }
    Route route =
        new Route(
            before.fields,
            before.isDirect,
            before.isPassedOn || isPassedOn(code, source),
            Root.UNKNOWN,
            before.custody);
    if (source instanceof MethodInsnNode call) {
      return followCall(code, call, caller, route);
    }
    return switch (source.getOpcode()) {
      case Opcodes.CHECKCAST -> follow(new Operand(code, source, 0), caller, route);
      case Opcodes.AALOAD ->
          follow(new Operand(code, source, 1), caller, route.in(route.custody.contained()));
      case Opcodes.NEW -> followCreation(code, source, caller, route);
      default -> List.of(route);
    };
  }

  private List<Route> followParameter(
      Code code, VarInsnNode parameter, Caller caller, Route before) {
    boolean isReceiver = parameter.var == 0 && (code.method().access & Opcodes.ACC_STATIC) == 0;
    Route route = isReceiver ? before.in(before.custody.asInstanceOf(nameOf(code))) : before;
    int depth = ProgramCode.depthOf(parameter, code.method());
    Operand call = caller.call;
    if (call != null) {
      Operand argument = new Operand(call.code(), call.user(), depth);
      return follow(argument, Objects.requireNonNull(caller.outer), route);
    } else if (code.method().name.startsWith("lambda$")) {
      List<Operand> captures = capturesOf(code, depth);
      // A library's method that runs its own lambda, as with forEach, is still on the stack.
      boolean isOnStack = !captures.isEmpty() && !route.custody.isHandedOver();
      return followAll(
          captures,
          isOnStack
              ? new Caller(
                  null, null, ProgramCode.levelOf(captures.get(0).code(), stack, caller.level + 1))
              : Caller.UNKNOWN,
          route);
    } else if (caller.level >= stack.length) {
      boolean isArgument = !isReceiver && code.method().name.equals("<init>");
      return List.of(isArgument ? route.from(Root.CONSTRUCTOR_ARGUMENT) : route);
    }
    int level = caller.level + 1;
    while (isReceiver
        && level < stack.length
        && program.inheritsFromJdk(code.type(), stack[level])) {
      level++;
    }
    if (level > caller.level + 1) {
      return followAll(
          receiversOf(program, stack, level - 1), new Caller(null, null, level), route);
    }
    return followAll(
        program.argumentsFor(parameter, code.method(), stack, level),
        new Caller(null, null, Math.min(level, stack.length)),
        route);
  }

  /** Returns the value that a lambda has captured for the parameter at a depth, if any. */
  private static List<Operand> capturesOf(Code body, int depth) {
    int parameters =
        Type.getArgumentCount(body.method().desc)
            + ((body.method().access & Opcodes.ACC_STATIC) == 0 ? 1 : 0);
    return operandsIn(
        body.type(),
        insn ->
            (insn instanceof InvokeDynamicInsnNode lambda
                    && lambda.bsmArgs.length > 1
                    && lambda.bsmArgs[1] instanceof Handle target
                    && target.getName().equals(body.method().name))
                ? depth - (parameters - Type.getArgumentCount(lambda.desc))
                : -1);
  }

  /** A field that only ever gets the value of a static field is another name for that one. */
  private List<Route> followField(Code code, FieldInsnNode field, Caller caller, Route route) {
    if (field.getOpcode() == Opcodes.GETSTATIC) {
      return List.of(route.fields.isEmpty() ? route : route.from(Root.STATIC_FIELD));
    }
    // A copy constructor stores the same field of another object, which would use up all steps.
    boolean isCopy = Collections.frequency(route.fields, Holder.of(field)) > 1;
    List<Route> stored = followAll(isCopy ? List.of() : storesTo(field), Caller.UNKNOWN, route);
    if (!stored.isEmpty() && stored.stream().allMatch(one -> one.root == Root.STATIC_FIELD)) {
      return stored;
    }
    boolean wraps =
        !stored.isEmpty()
            && stored.stream()
                .allMatch(
                    one ->
                        one.root == Root.CONSTRUCTOR_ARGUMENT && one.fields.equals(route.fields));
    return follow(
        new Operand(code, field, 0),
        caller,
        route.in(route.custody.through(Holder.of(field), wraps)));
  }

  /** Returns the stored values of a final field, or of a private one that is set only once. */
  private List<Operand> storesTo(FieldInsnNode field) {
    for (ParsedClass type : program.hierarchyOf(field.owner).toList()) {
      int closed = Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL;
      if (type.fields.stream()
          .anyMatch(f -> f.name.equals(field.name) && (f.access & closed) != 0)) {
        List<Operand> stores =
            operandsIn(
                type,
                insn ->
                    (insn instanceof FieldInsnNode store
                            && store.getOpcode() == Opcodes.PUTFIELD
                            && store.name.equals(field.name))
                        ? 0
                        : -1);
        boolean isFixed = stores.stream().allMatch(s -> s.code().method().name.equals("<init>"));
        return isFixed || stores.size() == 1 ? stores : List.of();
      }
    }
    return List.of();
  }

  private List<Route> followCall(Code code, MethodInsnNode call, Caller caller, Route route) {
    List<Operand> results = program.resultsOf(call);
    int arguments = Type.getArgumentCount(call.desc);
    boolean isJdk = call.owner.startsWith("java/");
    if (!results.isEmpty()) {
      return followAll(results, new Caller(new Operand(code, call, 0), caller, 0), route);
    } else if (call.getOpcode() == Opcodes.INVOKESTATIC) {
      return (isJdk && arguments > 0 && call.name.matches("unmodifiable.*|requireNonNull"))
          ? follow(new Operand(code, call, arguments - 1), caller, route)
          : List.of(route);
    } else if (!isJdk) {
      // The result may come from an argument, or from a class that the call does not name.
      Route hidden = route.in(route.custody.throughUnknownCode());
      return arguments > 0
          ? List.of(hidden)
          : follow(new Operand(code, call, 0), caller, hidden.indirect());
    } else if (arguments > 0 && REFLECTIVE_READS.contains(call.owner + '.' + call.name)) {
      return follow(new Operand(code, call, arguments - 1), caller, route.indirect());
    }
    Route next =
        HolderSearch.VIEWS.contains(call.name)
            ? route.in(route.custody.contained())
            : route.indirect();
    return follow(new Operand(code, call, arguments), caller, next);
  }

  /** A new object can reach the race only by itself, or through what its constructor is given. */
  private List<Route> followCreation(
      Code code, AbstractInsnNode creation, Caller caller, Route before) {
    Type wrapped = before.custody.wrapped();
    // The project may share a wrapper that it passes on, but a library's lasts for one call.
    boolean unwraps = wrapped != null && !(before.isPassedOn && before.custody.isHandedOver());
    if (before.isPassedOn && !unwraps) {
      return List.of(before);
    }
    Route route = unwraps ? before.indirect().in(before.custody.unwrapped()) : before.indirect();
    List<Operand> given = new ArrayList<>();
    for (AbstractInsnNode insn : code.method().instructions) {
      if (insn instanceof MethodInsnNode call && call.name.equals("<init>")) {
        Type[] types = Type.getArgumentTypes(call.desc);
        for (int i = 0; i < types.length; i++) {
          if (types[i].getSort() >= Type.ARRAY
              && (!unwraps || types[i].equals(wrapped) || !List.of(types).contains(wrapped))
              && !types[i].getClassName().equals("java.lang.String")
              && code.sources().operand(call, types.length).contains(creation)) {
            given.add(new Operand(code, call, types.length - 1 - i));
          }
        }
      }
    }
    return given.isEmpty()
        ? List.of(before.isPassedOn ? before : route.from(Root.PRIVATE_OBJECT))
        : followAll(given, caller, route);
  }

  private static String nameOf(Code code) {
    return code.type().name.replace('/', '.');
  }

  private static boolean isPassedOn(Code code, AbstractInsnNode source) {
    for (AbstractInsnNode insn : code.method().instructions) {
      for (int depth = 0; depth < ProgramCode.keptOperands(insn); depth++) {
        if (code.sources().operand(insn, depth).contains(source)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns operands in a class, given the wanted depth of each instruction or a negative one. */
  private static List<Operand> operandsIn(
      ParsedClass type, Function<AbstractInsnNode, Integer> depthOf) {
    List<Operand> operands = new ArrayList<>();
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode insn : method.instructions) {
        int depth = depthOf.apply(insn);
        Code code = depth < 0 ? null : type.codeOf(method);
        if (code != null) {
          operands.add(new Operand(code, insn, depth));
        }
      }
    }
    return operands;
  }
}
