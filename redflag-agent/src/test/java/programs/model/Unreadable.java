package programs.model;

import static programs.model.Scenario.inTurn;

/** Races on two static fields. A test deletes {@link Missing}, so reflection fails on its user. */
public class Unreadable {
  static int readable;

  static class Missing {}

  static class User {
    static int unreadable;
    static Missing missing;
  }

  public static void main(String[] args) throws Exception {
    inTurn(() -> readable = 7, () -> Scenario.use(readable));
    inTurn(() -> User.unreadable = 7, () -> Scenario.use(User.unreadable));
  }
}
