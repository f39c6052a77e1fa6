package dev.redflag.scan;

import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.scan.Conflict.Cause;
import dev.redflag.scan.Conflict.Side;
import dev.redflag.scan.code.SharedClasses;
import java.util.regex.Pattern;

/**
 * Recognizes the conflicts of a library in which one access only sets things up. Such code is often
 * reachable from any public method, although users run it before they start their threads.
 */
final class SetUpCode {
  private static final Pattern STORES_SETTING =
      Pattern.compile("(set|configure|(de|un)?register|start)([A-Z].*)?");
  private static final Pattern INITIALIZES =
      Pattern.compile("(init|initiali[sz]e|configure|start)([A-Z].*)?|deserialize|readFields");

  private SetUpCode() {}

  static boolean explains(Conflict conflict, SharedClasses shared) {
    ObjectPath path = conflict.variable().path();
    Side write = conflict.write();
    if (shared.signOf(path.rootClass).isByDesign()
        || shared.signOf(write.trace().entry().owner).isByDesign()) {
      return false;
    }
    boolean overwrites =
        !write.updates()
            && (conflict.pattern() == RaceClass.UNORDERED || conflict.pattern() == RaceClass.FLAG);
    if (conflict.cause() == Cause.NO_LOCK) {
      return path.fields.size() == 1
          && conflict.variable().object() == null
          && !write.updates()
          && STORES_SETTING.matcher(write.trace().method().name).matches();
    }
    String writer = write.trace().entry().name;
    boolean restarts = writer.equals("reset") && !conflict.other().manner().isWrite();
    if (restarts
        || STORES_SETTING.matcher(conflict.other().trace().entry().name).matches()
        || (!path.isStatic && writer.equals("<init>"))) {
      return conflict.cause() != Cause.READ_LOCK;
    }
    boolean isDoubleCheck =
        conflict.other().trace().step().isTested()
            && write
                .trace()
                .outwards()
                .anyMatch(at -> at.method().equals(conflict.other().trace().method()));
    return (conflict.cause() == Cause.MISSING_LOCK || conflict.cause() == Cause.OTHER_LOCK)
        && !isDoubleCheck
        && (passes(conflict.other()) || ((overwrites || path.fields.size() > 1) && passes(write)));
  }

  private static boolean passes(Side access) {
    return access
        .trace()
        .outwards()
        .anyMatch(at -> INITIALIZES.matcher(at.method().name).matches());
  }
}
