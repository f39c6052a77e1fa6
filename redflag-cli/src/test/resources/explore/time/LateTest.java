import org.junit.jupiter.api.Test;

class LateTest {
  @Test
  void joinsBriefly() throws Exception {
    Late.result = 0;
    Late.joinsBriefly();
  }

  @Test
  void sleeps() throws Exception {
    Late.sleeps();
  }

  @Test
  void awaits() throws Exception {
    Late.awaits();
  }
}
