package dev.redflag.agent.mode.twins.roots;

import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.SharedPath;
import dev.redflag.runtime.site.AccessShape;
import dev.redflag.runtime.site.Site;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a test came to make one access.
 *
 * @param passesMain whether main code lies between the test and the access. True if the stack trace
 *     does not show it.
 * @param entry the method of main code that test code has called directly, if there is one
 */
record AccessOrigin(AccessRecord access, boolean passesMain, @Nullable StackTraceElement entry) {
  /** An application calls these before or after it shares an object. */
  private static final Pattern CONFIGURES =
      Pattern.compile(
          "(set|init|initialize|configure|reset|clear|enable|disable)([A-Z_$].*)?|setup|afterPropertiesSet|postConstruct|start|stop|close|destroy|shutdown");

  private static final Pattern CONFIGURES_STATICS =
      Pattern.compile("((un|de)?register|(un)?install|use)([A-Z].*)?");

  static AccessOrigin of(AccessRecord access, CodeRoles roles) {
    StackTraceElement[] stack = access.stack();
    StackTraceElement outermost = null;
    String called = "";
    for (StackTraceElement frame : stack) {
      if (roles.isTest(frame.getClassName())) {
        // A proxy has the name of the method that it stands for.
        boolean direct = outermost != null && outermost.getMethodName().equals(called);
        return new AccessOrigin(access, outermost != null, direct ? outermost : null);
      }
      outermost = roles.isMain(frame.getClassName()) ? frame : outermost;
      called = Frames.isJdk(frame.getClassName()) ? called : frame.getMethodName();
    }
    return new AccessOrigin(access, outermost != null || stack.length <= 1, null);
  }

  /** Returns true if the access is a write by which the test configures the product. */
  boolean configures(SharedPath path, CodeRoles roles) {
    if (!access.write()) {
      return false;
    } else if (entry == null) {
      return !passesMain;
    }
    String method = entry.getMethodName();
    Site site = access.site();
    boolean counts =
        site != null
            && site.method().equals(method)
            && AccessShape.has(site.shape(), AccessShape.ADDS);
    return !counts
        && (roles.setters().contains(entry.getClassName() + '.' + method)
            || CONFIGURES.matcher(method).matches()
            || (path.isStatic() && CONFIGURES_STATICS.matcher(method).matches()));
  }
}
