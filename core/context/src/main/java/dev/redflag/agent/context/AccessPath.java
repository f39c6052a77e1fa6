package dev.redflag.agent.context;

import dev.redflag.agent.context.HolderSearch.Holder;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import dev.redflag.runtime.thread.OwnPackages;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/** The calls that lead from the project's code, through libraries, to one access of a race. */
final class AccessPath {
  private final ProgramClasses classes;
  private final RaceRecord race;
  private final AccessRecord access;

  /** The frames of dependencies above the project's frame, innermost first. */
  private final List<Call> libraryCalls = new ArrayList<>();

  private @Nullable Call projectCall;
  private @Nullable ObjectTrace trace;
  private @Nullable Keepers keepers;

  /**
   * What lies between the racing location and the project's code.
   *
   * @param classes the classes of the library's objects that may keep the location, innermost
   *     first; null if the location could not be traced to anything that the project hands over
   * @param untraced the number of innermost library calls through which it could not be traced
   */
  private record Keepers(@Nullable List<String> classes, int untraced) {}

  /**
   * A frame outside the JDK and generated code.
   *
   * @param callee the frame that it calls; null if it makes the access itself
   */
  private record Call(
      StackTraceElement frame,
      int level,
      CodeLocation location,
      @Nullable StackTraceElement callee) {}

  AccessPath(ProgramClasses classes, RaceRecord race, AccessRecord access) {
    this.classes = classes;
    this.race = race;
    this.access = access;
    StackTraceElement callee = null;
    for (int level = 0; level < access.stack().length; level++) {
      StackTraceElement frame = access.stack()[level];
      CodeLocation location = locationOf(frame);
      if (location != null && location.isProject()) {
        projectCall = new Call(frame, level, location, callee);
        break;
      }
      if (location != null) {
        libraryCalls.add(new Call(frame, level, location, callee));
      }
      callee = frame;
    }
  }

  /** Returns the path without the frames that were sampled at another execution of the line. */
  AccessPath withoutSample() {
    return (access.wholeStack() || isTruncated())
        ? this
        : new AccessPath(classes, race, access.withoutCallers());
  }

  private @Nullable CodeLocation locationOf(StackTraceElement frame) {
    String module = frame.getModuleName();
    if (module != null && (module.startsWith("java.") || module.startsWith("jdk."))) {
      return null;
    }
    if (classes.isGenerated(frame.getClassName(), frame.getMethodName())) {
      return null;
    }
    CodeLocation location = classes.locationOf(frame.getClassName());
    if (location == null) {
      return Frames.isJdk(frame.getClassName()) ? null : CodeLocation.UNKNOWN;
    }
    return location;
  }

  /** Returns the innermost frame in the project's code. */
  @Nullable StackTraceElement projectFrame() {
    return projectCall == null ? null : projectCall.frame();
  }

  @Nullable String module() {
    return projectCall == null ? null : projectCall.location().module();
  }

  /** Returns the jar whose code makes the access, or null if no dependency's code does. */
  @Nullable String jar() {
    return libraryCalls.isEmpty() ? null : libraryCalls.get(0).location().jar();
  }

  /** Returns true if the project's own code makes the access. */
  boolean isInProject() {
    return projectCall != null && libraryCalls.isEmpty();
  }

  /** Returns true if the stack trace is not known beyond the access itself. */
  boolean isTruncated() {
    return access.stack().length <= 1;
  }

  /** Returns true if the library that makes the access has also started the access's thread. */
  boolean isInThreadOfLibrary() {
    StackTraceElement starter = starter();
    CodeLocation location = starter == null ? null : locationOf(starter);
    return location != null && jar() != null && Objects.equals(location.jar(), jar());
  }

  /**
   * Returns the project's frame that has led to the access. A thread that runs a library's method
   * as its task, as through a method reference, has that frame only where it was started.
   */
  @Nullable StackTraceElement causeInProject() {
    StackTraceElement starter = starter();
    boolean isTask =
        projectCall == null && starter != null && classes.isOfProject(starter.getClassName());
    return isTask ? starter : projectFrame();
  }

  private @Nullable StackTraceElement starter() {
    return Stream.of(access.threadCreation())
        .filter(frame -> !OwnPackages.contains(frame.getClassName()) && locationOf(frame) != null)
        .findFirst()
        .orElse(null);
  }

  /** Returns true if the project has handed the racing array or JDK object itself to a library. */
  boolean worksOnObjectOfProject() {
    List<String> between = keepers();
    return projectCall != null && between != null && between.isEmpty();
  }

  /**
   * Returns the classes of the library's objects between the racing location and what the project
   * has handed over, innermost first; null if they are not known.
   */
  @Nullable List<String> keepers() {
    return findKeepers().classes();
  }

  private Keepers findKeepers() {
    if (keepers == null) {
      List<String> traced = trace().keepers();
      keepers = traced == null ? keepersOfArgument() : new Keepers(traced, 0);
    }
    return keepers;
  }

  /** An access inside a method of an argument belongs to that argument, or to what it calls. */
  private Keepers keepersOfArgument() {
    List<String> path = libraryClasses();
    for (int i = libraryCalls.size() - 2; i >= 0 && projectCall != null; i--) {
      List<String> outer =
          ObjectTrace.ofReceiver(classes, access.stack(), libraryCalls.get(i).level()).keepers();
      if (outer != null && !outer.contains(path.get(path.size() - 1))) {
        List<String> inner = path.subList(0, i + 1);
        return new Keepers(
            Stream.of(trace().knownKeepers(), inner, outer).flatMap(List::stream).toList(), i + 1);
      }
    }
    return new Keepers(null, libraryCalls.size());
  }

  /** Returns true if the location is in an argument of the project's call, not in its receiver. */
  boolean comesFromArgument() {
    List<String> between = keepers();
    List<String> path = libraryClasses();
    return entersStatically()
        || (between != null && !path.isEmpty() && !between.contains(path.get(path.size() - 1)));
  }

  /** Returns the library classes that the path runs through, innermost first. */
  List<String> libraryClasses() {
    return libraryCalls.stream().map(call -> call.frame().getClassName()).toList();
  }

  /** Returns where the racing object comes from. */
  ObjectTrace trace() {
    if (trace == null) {
      trace = new ObjectTrace(classes, race, access);
    }
    return trace;
  }

  /** Returns true if the library, and not the project, has shared the racing location. */
  boolean isSharedByLibrary() {
    for (Call call : libraryCalls.subList(0, findKeepers().untraced())) {
      Holder holder = holderAt(call);
      if (holder != null && holder.isStatic()) {
        return true;
      }
    }
    return trace().isSharedByLibrary();
  }

  /** Returns true if the project calls the library through a static method. */
  boolean entersStatically() {
    Call call = projectCall;
    StackTraceElement callee = call == null ? null : call.callee();
    return call != null && callee != null && search(call).callsStatic(callee.getMethodName());
  }

  /** Returns true if the project calls an object in a field that it inherits from a library. */
  boolean callsInheritedPart() {
    Holder holder = comesFromArgument() ? null : holderInProject();
    for (String name = holder == null ? null : holder.className();
        holder != null && name != null;
        name = classes.superclassOf(name)) {
      ClassNode type = classes.classFile(name);
      if (type != null
          && type.fields.stream().anyMatch(field -> field.name.equals(holder.name()))) {
        return !classes.isOfProject(name)
            && projectCall != null
            && classes.extendsClass(projectCall.frame().getClassName(), name);
      }
    }
    return false;
  }

  /** Returns the field from which the accessing code takes the racing array or JDK object. */
  @Nullable Holder holderAtAccess() {
    Call innermost = libraryCalls.isEmpty() ? projectCall : libraryCalls.get(0);
    return innermost == null ? null : holderAt(innermost);
  }

  /** Returns the field from which the project takes the object that it gives to the library. */
  @Nullable Holder holderInProject() {
    Call call = projectCall;
    StackTraceElement callee = call == null ? null : call.callee();
    if (call == null || callee == null) {
      return null;
    }
    return comesFromArgument()
        ? search(call).ofOperand(callee.getMethodName(), access.write(), this::mayHoldObject)
        : holderAt(call);
  }

  private @Nullable Holder holderAt(Call call) {
    StackTraceElement callee = call.callee();
    if (callee != null) {
      return search(call).ofReceiver(callee.getMethodName());
    }
    if ((race.kind() != LocationKind.ARRAY && race.kind() != LocationKind.OBJECT)
        || RacingOperands.isByWrapper(access)) {
      return null;
    }
    String operation = access.operation();
    return operation == null
        ? search(call).ofElement(access.write(), race.variable())
        : search(call)
            .ofOperand(
                operation.substring(operation.lastIndexOf('.') + 1),
                access.write(),
                this::mayHoldObject);
  }

  private HolderSearch search(Call call) {
    return new HolderSearch(classes.classFile(call.frame().getClassName()), call.frame());
  }

  /** Returns true if a field of this type can hold the racing array or JDK object. */
  private boolean mayHoldObject(Type field) {
    if (race.kind() == LocationKind.ARRAY) {
      return field.getSort() == Type.ARRAY;
    }
    Class<?> declared = ProgramCode.jdkClass(field.getClassName());
    Class<?> racing = ProgramCode.jdkClass(race.variable());
    return declared != null
        && declared != Object.class
        && racing != null
        && declared.isAssignableFrom(racing);
  }
}
