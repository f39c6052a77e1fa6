package dev.redflag.junit;

import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Makes a test fail if it causes a data race, in a JVM that runs with Redflag's agent. The JUnit
 * Platform finds this class by itself. Without the agent it does nothing.
 */
public final class RedflagListener implements TestExecutionListener {
  /** Creates the listener. */
  public RedflagListener() {}

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    try {
      Class.forName("java.redflag.TestHook", true, null).getMethod("failRacingTests").invoke(null);
    } catch (ClassNotFoundException e) {
      // The JVM runs without the agent.
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("redflag-junit does not match the version of Redflag's agent", e);
    }
  }
}
