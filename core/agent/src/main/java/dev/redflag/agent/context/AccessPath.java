package dev.redflag.agent.context;

import dev.redflag.agent.context.HolderSearch.Holder;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import java.util.ArrayList;
import java.util.List;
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

  /**
   * A frame outside the JDK and generated code.
   *
   * @param callee the frame that it calls; null if it makes the access itself
   */
  private record Call(
      StackTraceElement frame, CodeLocation location, @Nullable StackTraceElement callee) {}

  AccessPath(ProgramClasses classes, RaceRecord race, AccessRecord access) {
    this.classes = classes;
    this.race = race;
    this.access = access;
    StackTraceElement callee = null;
    for (StackTraceElement frame : access.stack()) {
      CodeLocation location = locationOf(frame);
      if (location != null && location.isProject()) {
        projectCall = new Call(frame, location, callee);
        break;
      }
      if (location != null) {
        libraryCalls.add(new Call(frame, location, callee));
      }
      callee = frame;
    }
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

  /** Returns the library classes that the path runs through, innermost first. */
  List<String> libraryClasses() {
    return libraryCalls.stream().map(call -> call.frame().getClassName()).toList();
  }

  /** Returns where the racing object comes from. */
  ObjectTrace trace() {
    if (trace == null) {
      trace = new ObjectTrace(new ProgramCode(classes::classFile), race, access);
    }
    return trace;
  }

  /** Returns true if the library, and not the project, has shared the racing location. */
  boolean isSharedByLibrary() {
    for (Call call : libraryCalls) {
      Holder holder = holderAt(call);
      if (holder != null && holder.isStatic()) {
        return true;
      }
    }
    return trace().isSharedByLibrary(classes::isOfProject);
  }

  /** Returns true if the project calls the library through a static method. */
  boolean entersStatically() {
    Call call = projectCall;
    StackTraceElement callee = call == null ? null : call.callee();
    return call != null && callee != null && search(call).callsStatic(callee.getMethodName());
  }

  /** Returns true if the project calls an object in a field that it inherits from a library. */
  boolean callsInheritedPart() {
    Holder holder = entersStatically() ? null : holderInProject();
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
    return entersStatically()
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
