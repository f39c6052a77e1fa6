package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The directory that the manual's workflow uploads holds no secret of a test JVM. */
@Tag("full")
class SecretsIT {
  private static final String LONG = "MADE-UP-" + "0123456789".repeat(6);

  static List<String> tools() {
    return SmallProject.tools();
  }

  @Test
  void theFailureThatSurefireStoresHoldsNoSecret() throws Exception {
    SmallProject project = new SmallProject(SmallProject.MAVEN, SmallProject.Framework.JUPITER);
    project.configureTests(
        "<environmentVariables><API_TOKEN>%s</API_TOKEN></environmentVariables>".formatted(LONG),
        "");
    project.main("public class Count { int value; public void add() { value++; } }");
    project.test(
        """
        class CountTest {
          @Test void adds() throws Exception {
            Count count = new Count();
            Thread other = new Thread(count::add, "add " + System.getenv("API_TOKEN"));
            other.start();
            count.add();
            other.join();
          }
        }
        """);

    project.run("check").failed();

    assertThat(project.sample.read("target/surefire-reports/com.acme.CountTest.txt"))
        .contains("add ${API_TOKEN}")
        .doesNotContain("MADE-UP");
  }

  @ParameterizedTest
  @MethodSource("tools")
  void noFileOfADeepRunHoldsASecret(String tool) throws Exception {
    SmallProject project = new SmallProject(tool, SmallProject.Framework.JUPITER);
    project.configureTests(
        "<environmentVariables><API_TOKEN>%s</API_TOKEN></environmentVariables>".formatted(LONG)
            + "<systemPropertyVariables><db.password>MADE-UP&lt;2&gt;</db.password></systemPropertyVariables>",
        "environment 'API_TOKEN', '%s'; systemProperty 'db.password', 'MADE-UP<2>'"
            .formatted(LONG));
    project.main(
        """
        public class Session {
          volatile String token = System.getenv("API_TOKEN");
          public void renew() { String old = token; token = null; token = old; }
          public void send() {
            System.out.println("Bearer " + token);
            if (token == null) { throw new IllegalStateException("refused " + System.getProperty("db.password")); }
          }
        }
        """);
    project.test(
        """
        class SessionTest {
          @Test void sends() throws Exception {
            Session session = new Session();
            Thread other = new Thread(session::renew, "renew " + System.getProperty("db.password"));
            session.send();
            other.start();
            // Only a schedule overlaps the calls, so that the ordinary run passes.
            if (Calls.log("sends")) { other.join(); }
            session.send();
            other.join();
          }
          @Test void logs() { System.out.println("Bearer " + System.getenv("API_TOKEN")); Tickets.next(); }
        }
        """);

    project.run("deep", "total=2m").failed();

    Path reports =
        project.sample.file(project.isMaven() ? "target/redflag" : "build/reports/redflag");
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(reports)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertThat(content.lines().filter(line -> line.contains("MADE-UP")))
            .as("%s", file)
            .isEmpty();
        all.append(content);
      }
    }
    assertThat(all)
        .contains(
            "Bearer ${API_TOKEN}",
            "refused ${db.password}",
            "renew ${db.password}",
            "${API_TOKEN}...");
  }
}
