package dev.redflag.runtime.hook;

import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.thread.CallChain;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.RunningTests;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Distinguishes the threads that a project runs itself from those of its test runner, servers and
 * other libraries.
 */
@NullMarked
public final class OwnThreads {
  private static final Prefixes LANGUAGES =
      Prefixes.of(
          "java.", "jdk.", "kotlin.", "kotlinx.", "scala.", "groovy.", "org.codehaus.groovy.");

  private OwnThreads() {}

  /**
   * Returns true if the current thread is a twin, or if the outermost code that it runs is the
   * project's.
   */
  public static boolean isOwn(ThreadState t) {
    Work work = t.history.work;
    if (!RunningTests.haveStarted()) {
      return true;
    } else if (work != null && work.source() == Work.Source.TEST) {
      return work.test().isTwin();
    }
    if (t.history.runsProjectCode == null) {
      boolean outer = t.enterRuntime();
      try {
        t.history.runsProjectCode = startsInProject(new CallChain().getStackTrace());
      } finally {
        t.inRuntime = outer;
      }
    }
    return t.history.runsProjectCode;
  }

  private static boolean startsInProject(StackTraceElement[] stack) {
    for (int i = stack.length - 1; i >= 0; i--) {
      String name = stack[i].getClassName();
      if (!LANGUAGES.match(name) && !OwnPackages.contains(name)) {
        List<ClassRecord> records = ClassRecords.classRecords(name);
        return !records.isEmpty() && !records.get(0).dependency;
      }
    }
    return true; // It runs a method reference.
  }
}
