package office;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.redflag.junit.NotTwinned;
import java.security.PrivilegedExceptionAction;
import java.sql.Connection;
import java.sql.DriverManager;
import javax.security.auth.Subject;
import org.junit.jupiter.api.Test;
import org.mockito.MockedStatic;
import org.mockito.Mockito;

public class DeskTests {
  static int tickets(String owner) throws Exception {
    try (Connection connection = DriverManager.getConnection(Desk.URL)) {
      return Desk.count(connection, owner);
    }
  }

  static class Kept {
    @Test
    void issues() throws Exception {
      try (Connection connection = DriverManager.getConnection(Desk.URL)) {
        connection.setAutoCommit(false);
        Desk.CLERK.set("secret");
        new Desk(connection).issue();
      }
      assertEquals(1, tickets("secret"));
    }
  }

  static class LoggedIn {
    @Test
    void issues() throws Exception {
      Subject.doAs(new Subject(), (PrivilegedExceptionAction<Integer>) () -> Desk.issueToUser());
    }
  }

  static class Harmless {
    @Test
    void mails() throws Exception {
      try (MockedStatic<Desk.Mail> mail = Mockito.mockStatic(Desk.Mail.class)) {
        Desk.issueAndMail("a");
        mail.verify(() -> Desk.Mail.send("a"));
      }
      assertEquals(1, tickets("a"));
    }

    @Test
    void audits() throws Exception {
      Desk.issueAndAudit("b");
      Desk.awaitAudit();
      assertEquals(1, tickets("audit"));
    }
  }

  static class Counting {
    @Test
    void counts() throws Exception {
      assertEquals(1, Desk.issueAndCount("c"));
    }
  }

  @NotTwinned
  static class Excluded extends Counting {}

  public static class OnJunit4 {
    @org.junit.Test
    public void counts() throws Exception {
      org.junit.Assert.assertEquals(1, Desk.issueAndCount("c"));
    }
  }

  public static class OnTestNg {
    @org.testng.annotations.Test
    public void counts() throws Exception {
      org.testng.Assert.assertEquals(Desk.issueAndCount("c"), 1);
    }
  }

  static class Dying {
    @Test
    void dies() throws Exception {
      Desk.issueAndDie("d");
    }
  }

  static class AfterDeath {
    @Test
    void findsNoTicket() throws Exception {
      assertEquals(0, tickets("d"));
    }
  }
}
