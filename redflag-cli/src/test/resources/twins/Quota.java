import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** Main code only reads its state. */
class Quota {
  static final Quota INSTANCE = new Quota();
  static final List<String> USERS = new ArrayList<>();

  @Inject private String plan;

  static boolean allows(String user) {
    return INSTANCE.plan != null && USERS.contains(user);
  }
}
