package dev.redflag.agent.tests;

import dev.redflag.runtime.thread.TestCase;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Two observers, either of which may leave a test out. */
record TestObservers(TestObserver first, TestObserver second) implements TestObserver {
  @Override
  public void onClass(String name) {
    first.onClass(name);
    second.onClass(name);
  }

  @Override
  public void onStart(TestCase test) {
    first.onStart(test);
    second.onStart(test);
  }

  @Override
  public void onFinish(TestCase test, boolean isTest, TestExtension.@Nullable Result result) {
    first.onFinish(test, isTest, result);
    second.onFinish(test, isTest, result);
  }

  @Override
  public void onFailure(String name, Throwable thrown) {
    first.onFailure(name, thrown);
    second.onFailure(name, thrown);
  }

  @Override
  public void onException(String name, Throwable thrown) {
    first.onException(name, thrown);
    second.onException(name, thrown);
  }

  @Override
  public void onOutcome(String test, Outcome outcome, String reason) {
    first.onOutcome(test, outcome, reason);
    second.onOutcome(test, outcome, reason);
  }

  @Override
  public boolean mayLeaveOut() {
    return first.mayLeaveOut() || second.mayLeaveOut();
  }

  @Override
  public boolean leavesOut(String name) {
    return first.leavesOut(name) || second.leavesOut(name);
  }

  @Override
  public boolean hasStopped(String test) {
    return first.hasStopped(test) || second.hasStopped(test);
  }

  @Override
  public boolean isUnselected(String id) {
    return first.isUnselected(id) || second.isUnselected(id);
  }

  @Override
  public Turn turn() {
    return first.turn() == Turn.EITHER ? second.turn() : first.turn();
  }

  @Override
  public Set<String> guessedClasses() {
    return first.guessedClasses().isEmpty() ? second.guessedClasses() : first.guessedClasses();
  }

  @Override
  public Set<String> unguardedMembers() {
    return (first.unguardedMembers().isEmpty() ? second : first).unguardedMembers();
  }
}
