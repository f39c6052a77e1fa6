import org.testng.annotations.Test;

public class EarlierTest {
  @Test
  public void startsAThread() throws Exception {
    CountTest.twice(() -> {});
  }
}
