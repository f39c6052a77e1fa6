package dev.redflag.agent.mode.explore.tests;

import dev.redflag.agent.mode.explore.frameworks.Repeaters;
import dev.redflag.agent.mode.explore.frameworks.TestHandler;
import dev.redflag.agent.tests.TestExtension;

/** Runs the tests of a JVM whose classes have scheduling points. */
public interface ControlledTests extends TestHandler, TestExtension {
  Repeaters repeaters();

  /** Reports that a framework is about to run classes, with their set-up. */
  void onTestsBegin();
}
