import org.junit.Test;
import org.junit.runner.JUnitCore;
import org.junit.runner.Result;

/** Runs a test that both races and throws, and prints how often JUnit lists it. */
public class Junit4Events {
  @Test
  public void racesAndThrows() {
    Shop.Visits.add();
    throw new IllegalStateException();
  }

  public static void main(String[] args) {
    Result result = JUnitCore.runClasses(Junit4Events.class);
    System.out.println(
        result.getFailureCount() + " failed, " + result.getAssumptionFailureCount() + " skipped");
  }
}
