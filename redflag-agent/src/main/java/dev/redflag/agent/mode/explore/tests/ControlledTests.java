package dev.redflag.agent.mode.explore.tests;

import dev.redflag.agent.mode.explore.frameworks.Repeaters;
import dev.redflag.agent.mode.explore.frameworks.TestHandler;
import dev.redflag.agent.tests.TestExtension;

/** Runs the tests of a JVM whose classes have scheduling points. */
public interface ControlledTests extends TestHandler, TestExtension {
  Repeaters repeaters();

  @Override
  default void onRegister(Object descriptor) {
    repeaters().ids().onRegister(descriptor);
  }

  @Override
  default void onJunit4Runner(Object runner) {
    repeaters().ids().onJunit4Runner(runner);
  }

  /** Reports that a framework is about to run classes, with their set-up. */
  void onTestsBegin();
}
