import java.security.Permission;
import java.util.ArrayList;
import java.util.List;

/** Installs a security manager that refuses everything that the program itself does not need. */
public class LateSandbox {
  static class Visits {
    int count;
    final List<String> log = new ArrayList<>();
  }

  @SuppressWarnings("removal")
  public static void main(String[] args) throws Exception {
    Visits visits = new Visits();
    Runnable visit =
        () -> {
          visits.count++;
          visits.log.clear();
        };
    Thread other = new Thread(visit);
    SecurityException refusal = new SecurityException("refused");
    System.setSecurityManager(
        new SecurityManager() {
          @Override
          public void checkPermission(Permission permission) {
            throw refusal;
          }
        });
    other.start();
    visits.count++;
    other.join();
    try {
      System.getProperty("user.home");
    } catch (SecurityException e) {
      System.out.println("still refused");
    }
  }
}
