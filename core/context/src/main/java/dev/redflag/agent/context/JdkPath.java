package dev.redflag.agent.context;

import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JDK frames between one access of a race and the code that called the JDK. */
final class JdkPath {
  /** On whose behalf an access was made. */
  enum Cause {
    /** The program made the access, or it called an instrumented JDK class. */
    PROGRAM,
    /** JDK code that is not instrumented led to the access. Its synchronization is invisible. */
    JDK,
    /** The stack trace was not recorded. */
    UNKNOWN
  }

  private final JdkClasses classes;
  private final AccessRecord access;

  /** Innermost first. Empty if the program's own code makes the access. */
  private final List<StackTraceElement> frames = new ArrayList<>();

  private @Nullable StackTraceElement caller;

  JdkPath(JdkClasses classes, AccessRecord access) {
    this.classes = classes;
    this.access = access;
    for (StackTraceElement frame : access.stack()) {
      if (!classes.isJdk(frame)) {
        caller = frame;
        break;
      }
      frames.add(frame);
    }
  }

  AccessRecord access() {
    return access;
  }

  /** Returns the instrumented JDK class that makes the access, if one does. */
  @Nullable Class<?> accessingClass() {
    return access.site() == null ? null : classes.checkedClass(access.site().className());
  }

  /** Returns the innermost frame outside the JDK. */
  @Nullable StackTraceElement caller() {
    return caller;
  }

  /** Returns the outermost frame in an instrumented JDK class. */
  @Nullable StackTraceElement entry() {
    for (int i = frames.size() - 1; i >= 0; i--) {
      if (classes.checkedClass(frames.get(i).getClassName()) != null) {
        return frames.get(i);
      }
    }
    return null;
  }

  /** Returns the class of {@link #entry}. */
  @Nullable Class<?> entryClass() {
    StackTraceElement entry = entry();
    return entry == null ? accessingClass() : classes.checkedClass(entry.getClassName());
  }

  Cause cause() {
    if (accessingClass() == null) {
      return Cause.PROGRAM;
    }
    if (access.stack().length <= 1) {
      return Cause.UNKNOWN;
    }
    if (caller == null
        || frames.stream().anyMatch(frame -> frame.getMethodName().equals("<clinit>"))) {
      return Cause.JDK;
    }
    // Reflection, streams and other code of java.base only pass the program's call on.
    List<StackTraceElement> outer = frames.subList(frames.lastIndexOf(entry()) + 1, frames.size());
    return outer.stream().allMatch(frame -> "java.base".equals(frame.getModuleName()))
        ? Cause.PROGRAM
        : Cause.JDK;
  }

  /** Returns true if the JDK reaches the racing location through one of its own static fields. */
  boolean usesStatic(RaceRecord race) {
    for (int i = 1; i < frames.size(); i++) {
      if (classes.callsStaticObject(frames.get(i), frames.get(i - 1).getMethodName())) {
        return true;
      }
    }
    if (frames.isEmpty()) {
      return false;
    }
    String operation = access.operation();
    if (operation != null) {
      return classes.callsStaticObject(
          frames.get(0), operation.substring(operation.lastIndexOf('.') + 1));
    }
    return race.kind() == LocationKind.ARRAY
        && classes.usesStaticArray(frames.get(0), access.write(), race.variable());
  }
}
