package dev.redflag.agent.tests;

import dev.redflag.runtime.thread.Activity;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.work.TestThreads;
import java.util.HashSet;
import java.util.Set;

/** Counts the tests of this JVM, and those of them that use a second thread. */
public final class TestCounts {
  /** The outermost classes that have tests. Guarded by this object, like the other fields. */
  private final Set<String> classes = new HashSet<>();

  private long total;
  private long concurrent;
  private long sharing;

  /** Notes the start of a test or a class of tests. */
  synchronized void onStart(String name) {
    if (classes.isEmpty()) {
      for (ThreadState thread : Threads.all()) {
        thread.activity.precedesTests = true;
      }
    }
    classes.add(outermostClassOf(name));
  }

  /** Decides whether a test has used a second thread, and counts it. */
  synchronized void onFinish(ThreadState me, TestCase test) {
    for (ThreadState other : Threads.all()) {
      if (other != me && worksForTests(other) && TestThreads.hasShared(other, test)) {
        test.contacts.usedThread = true;
      }
    }
    total++;
    concurrent += test.contacts.usedThread ? 1 : 0;
    sharing += test.contacts.sharedAClass ? 1 : 0;
  }

  private static boolean worksForTests(ThreadState thread) {
    return !thread.activity.precedesTests && thread.activity.role != Activity.Role.SYSTEM;
  }

  public synchronized long total() {
    return total;
  }

  public synchronized long concurrent() {
    return concurrent;
  }

  /** Returns the number of tests in which two threads shared a class of the project. */
  public synchronized long sharing() {
    return sharing;
  }

  /** Returns true if a class has tests, or is nested in one that has. */
  public synchronized boolean isTestCode(String className) {
    return classes.contains(outermostClassOf(className));
  }

  private static String outermostClassOf(String name) {
    int end = 0;
    while (end < name.length() && name.charAt(end) != '#' && name.charAt(end) != '$') {
      end++;
    }
    return name.substring(0, end);
  }
}
