package programs.model;

import static programs.model.Scenario.inTurn;
import static programs.model.Scenario.use;

/** Races that the papers' reports classify, cluster or describe in a certain way. */
public class Papers {
  static class Account {
    int a;
    int b;
  }

  static class Point {
    int x;
    int y;
  }

  static final Object ONE_LOCK = new Object();
  static final Object OTHER_LOCK = new Object();
  static int n;
  static int ticketCount;
  static int once;

  public static void main(String[] args) throws Exception {
    inTurn(Papers::count, Papers::count);
    inTurn(Papers::sell, Papers::sell);
    inTurn(() -> once = 1, () -> use(once));
    Account account = new Account();
    Scenario.Body first =
        () -> {
          synchronized (ONE_LOCK) {
            account.a = 1;
          }
        };
    Scenario.Body second =
        () -> {
          synchronized (OTHER_LOCK) {
            account.b = 1;
          }
        };
    inTurn(first, second, first, second);
    Point point = new Point();
    inTurn(() -> point.x = 1, () -> point.y = 1);
  }

  static void count() {
    n++;
  }

  static String describe() {
    return "calls: " + n;
  }

  static void sell() {
    ticketCount++;
    use(ticketCount);
  }
}
