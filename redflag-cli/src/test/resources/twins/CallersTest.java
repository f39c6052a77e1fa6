import org.junit.jupiter.api.Test;

class CallersTest {
  @Test
  void callsEachMethodDirectly() {
    Rates rates = new Rates();
    rates.refresh();
    rates.readFees();
    rates.sweep();
    rates.advance(5);
    rates.consume();
    rates.count();
  }
}
