package dev.redflag.dist;

import static dev.redflag.dist.SmallProject.Framework.JUPITER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The guard with the real Testcontainers, which talks to a {@link FakeDocker}. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class ContainersIT {
  private static final String TEST =
      """
      import java.net.Socket;
      import org.testcontainers.containers.*;
      class ContainersTest {
        static GenericContainer<?> create() {
          return new GenericContainer<>("shop:1").withExposedPorts(8080)
              .waitingFor(org.testcontainers.containers.wait.strategy.Wait.forLogMessage(".*Started.*", 1));
        }
        static void use(GenericContainer<?> container) throws IOException {
          Tickets.next();
          try (container) {
            container.start();
            new Socket(container.getHost(), container.getMappedPort(8080)).close();
          }
        }
        @Test void plain() throws IOException { use(create()); }
        @Test void reads() throws IOException { use(create().withFileSystemBind("data", "/mounted", BindMode.READ_ONLY)); }
        @Test void mountsItsOwn() throws IOException {
          use(create().withFileSystemBind(Files.createDirectories(Path.of("OUTPUT/made")).toString(), "/mounted", BindMode.READ_WRITE));
        }
        @Test void mountsTheUsers() throws IOException { use(create().withFileSystemBind("data", "/mounted", BindMode.READ_WRITE)); }
        @Test void copiesOut() {
          try (var container = create()) {
            container.start();
            container.copyFileFromContainer("/dump", "dump.sql");
          }
        }
      }
      """;

  @ParameterizedTest
  @MethodSource("dev.redflag.dist.SmallProject#tools")
  void aContainerNeedsNoOptionUnlessItChangesTheUsersFiles(String tool) throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.depend("org.testcontainers:testcontainers:2.0.5");
    project.test(TEST.replace("OUTPUT", project.output()));
    project.sample.write("data/log", "");
    project.sample.write("dump.sql", "");
    try (FakeDocker docker = new FakeDocker()) {
      project.configureTests(
          """
          <argLine>-Duser.home=%2$s</argLine><environmentVariables><DOCKER_HOST>unix://%1$s</DOCKER_HOST>
          <TESTCONTAINERS_HOST_OVERRIDE>localhost</TESTCONTAINERS_HOST_OVERRIDE></environmentVariables>
          """
              .formatted(docker.socket, docker.socket.getParent()),
          "systemProperty 'user.home', '%2$s'; environment DOCKER_HOST: 'unix://%1$s', TESTCONTAINERS_HOST_OVERRIDE: 'localhost'"
              .formatted(docker.socket, docker.socket.getParent()));

      assertThat(project.run("deep", "explore=false").failed())
          .contains(
              "Proved race: com.acme.Tickets.last",
              "Twins finished 3 of 3 tests",
              "ContainersTest#mountsTheUsers",
              "ContainersTest#copiesOut");
      assertThat(project.sample.read("data/log")).isEqualTo("ran;");
      assertThat(project.sample.read(project.output() + "/made/log")).isEqualTo("ran;");
    } finally {
      GuardIT.stopDaemon(tool);
    }
  }
}
