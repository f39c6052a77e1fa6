import dev.failsafe.functional.BulkheadTest;

/** Runs the test of Failsafe 3.3.2 in which a bulkhead can deadlock with a future. */
public class BulkheadPermit {
  public static void main(String[] arguments) {
    new BulkheadTest().testPermitAcquiredAfterWait();
  }
}
