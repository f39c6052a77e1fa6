import static org.testng.Assert.assertEquals;

import java.nio.file.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.testng.*;
import org.testng.annotations.*;

/** A file stands for a fixed port, so only one JVM can set this class up. */
@Listeners(OnePortTest.Printer.class)
public class OnePortTest {
  public static class Printer extends TestListenerAdapter {
    @Override
    public void onTestStart(ITestResult result) {
      System.out.println("EVENT " + result.getName() + " starts");
    }

    @Override
    public void onTestSuccess(ITestResult result) {
      System.out.println("EVENT " + result.getName() + " passes");
      System.out.println("INVOCATIONS " + result.getMethod().getCurrentInvocationCount());
    }

    @Override
    public void onTestFailure(ITestResult result) {
      System.out.println("EVENT " + result.getName() + " fails");
      System.out.println(result.getThrowable());
    }

    @Override
    public void onTestSkipped(ITestResult result) {
      System.out.println("EVENT " + result.getName() + " skips");
    }
  }

  AtomicInteger count;
  int plain;

  @BeforeClass
  public void open() throws Exception {
    Files.createFile(Path.of("taken"));
  }

  @AfterClass
  public void close() throws Exception {
    Files.delete(Path.of("taken"));
  }

  @BeforeMethod
  public void setUp() {
    count = new AtomicInteger();
  }

  static void twice(Runnable step) throws Exception {
    Thread other = new Thread(step);
    other.start();
    step.run();
    other.join();
  }

  @Test(priority = 1)
  public void correct() throws Exception {
    twice(count::incrementAndGet);
    assertEquals(count.get(), 2);
  }

  @Test(priority = 2)
  public void losesAnUpdate() throws Exception {
    // The ordinary run must not depend on luck. Only its JVM has TestNG's own main class.
    boolean isOrdinary =
        System.getProperty("sun.java.command").startsWith("org.testng")
            && !new java.io.File("replaying").exists();
    twice(isOrdinary ? count::incrementAndGet : () -> count.set(count.get() + 1));
    assertEquals(count.get(), 2);
  }

  @Test(priority = 3)
  public void races() throws Exception {
    twice(() -> plain++);
  }

  @Test(priority = 4)
  public void skips() {
    throw new SkipException("not today");
  }

  @Test(priority = 5)
  public void broken() {
    assertEquals(count.get(), 1);
  }

  @Test(priority = 6)
  public void excluded() throws Exception {
    correct();
  }

  @Test(priority = 8, dependsOnMethods = "losesAnUpdate")
  public void dependent() {}

  @Test(priority = 7, expectedExceptions = IllegalStateException.class)
  public void throwsAsExpected() throws Exception {
    correct();
    throw new IllegalStateException();
  }
}
