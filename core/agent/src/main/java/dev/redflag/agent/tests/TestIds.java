package dev.redflag.agent.tests;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Numbers the tests of one JVM for their ids. An invocation's key consists of its label and of the
 * number of its earlier siblings with that label, so all siblings must be seen in order. Safe for
 * several threads.
 */
public final class TestIds {

  /** By group, the number of each of its members. */
  private final Map<String, Map<String, Integer>> groups = new HashMap<>();

  private final Map<String, Integer> invocations = new HashMap<>();

  /** What adapters learn about tests before they need their ids, such as their arguments. */
  public final Map<String, String> notes = Collections.synchronizedMap(new HashMap<>());

  /** Counts one more invocation of a method, and returns its number. */
  public synchronized int count(String method) {
    return invocations.merge(method, 1, Integer::sum);
  }

  /** Returns the number of a member within its group, from 1. A test that is rerun keeps it. */
  public synchronized int numberOf(String group, String member) {
    Map<String, Integer> members = groups.computeIfAbsent(group, name -> new HashMap<>());
    int next = members.size() + 1;
    return members.computeIfAbsent(member, name -> next);
  }
}
