package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archives, and the start script in unusual surroundings. */
class DistributionIT {
  private static final Path RELEASED_NAMES = Path.of("src/test/resources/compat/0.2.0");
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static final String EXAMPLE =
      Distribution.HOME.resolve("examples/LostUpdate.java").toString();

  @TempDir Path directory;

  @Test
  void bothArchivesHaveTheSameFiles() throws IOException {
    String top = "redflag-" + Distribution.VERSION + "/";
    try (ZipFile zip = new ZipFile(Distribution.archive(".zip").toFile());
        Stream<Path> unpacked = Files.walk(Distribution.HOME)) {
      List<String> files =
          unpacked
              .filter(Files::isRegularFile)
              .map(file -> Distribution.HOME.relativize(file).toString())
              .toList();
      assertThat(files)
          .contains(
              "bin/redflag",
              "bin/redflag.cmd",
              "lib/redflag.jar",
              "lib/redflag-cli.jar",
              "completion/redflag.bash",
              "completion/_redflag",
              "LICENSE",
              "NOTICE",
              "licenses/postgresql-jdbc/LICENSE",
              "docs/patterns/flag.md");
      assertThat(zip.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName))
          .containsExactlyInAnyOrderElementsOf(files.stream().map(file -> top + file).toList());
    }
  }

  @Test
  void thePublishedArtifactsHaveWhatMavenCentralRequires() throws IOException {
    for (String artifact :
        List.of("redflag-api", "redflag-junit", "redflag-maven-plugin", "redflag-gradle-plugin")) {
      String base =
          "repository/dev/redflag/"
              + artifact
              + "/"
              + Distribution.VERSION
              + "/"
              + artifact
              + "-"
              + Distribution.VERSION;
      for (String file : List.of(".jar", ".jar.sha1", "-sources.jar", "-javadoc.jar")) {
        assertThat(Distribution.HOME.resolve(base + file)).isNotEmptyFile();
      }
      assertThat(Files.readString(Distribution.HOME.resolve(base + ".pom")))
          .contains(
              "<name>Redflag", "<description>", "<url>", "<licenses>", "<developers>", "</scm>")
          .doesNotContain("<parent>", "${", "<scope>compile</scope>");
    }
  }

  @Test
  void runsThroughALinkFromAnyDirectory() throws IOException {
    Path link =
        Files.createSymbolicLink(
            directory.resolve("rf"),
            directory.toRealPath().relativize(Path.of(Distribution.command())));
    Execution run =
        Execution.of(Path.of("/"), Map.of(), List.of(link.toString(), "run", "--", JAVA, EXAMPLE));
    assertThat(run.endedWith(66)).startsWith("Redflag: ");
    assertThat(run.log()).contains("Variable: LostUpdate.visitors");
  }

  @Test
  @Tag("full")
  void specialCharactersInItsOwnPathAndInTheTemporaryDirectoryDoNoHarm() throws IOException {
    for (String name : List.of("it's \"here\"", "a=b")) {
      Path home = Files.createDirectories(directory.resolve(name));
      for (String part : List.of("bin", "lib")) {
        Execution.of(
                directory,
                Map.of(),
                List.of("cp", "-R", Distribution.HOME.resolve(part).toString(), home.toString()))
            .passed();
      }
      Path temporary = Files.createDirectories(directory.resolve("a,b%2C"));
      Map<String, String> environment =
          Map.of("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + temporary);
      List<String> command =
          List.of(home.resolve("bin/redflag").toString(), "run", "--", "env", JAVA, EXAMPLE);
      Execution run = Execution.of(directory, environment, command);
      assertThat(run.endedWith(66)).startsWith("Redflag: ");
      assertThat(run.log()).contains("a%2Cb%252C");
    }
  }

  @Test
  @Tag("full")
  void theProgramsJvmOptionsApplyToTheProgramOnly() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Map<String, String> environment =
        Map.of(
            "JAVA_TOOL_OPTIONS",
            "-XX:+UseG1GC -Dgreeting='a b'",
            "JDK_JAVA_OPTIONS",
            "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port);
    Execution run =
        Execution.of(
            directory, environment, List.of(Distribution.command(), "run", "--", JAVA, EXAMPLE));
    assertThat(run.endedWith(66)).startsWith("Redflag: ");
    assertThat(run.log())
        .containsOnlyOnce("Picked up JAVA_TOOL_OPTIONS: -XX:+UseG1GC -Dgreeting='a b'")
        .containsOnlyOnce("Picked up JDK_JAVA_OPTIONS")
        .contains("Listening for transport dt_socket");
  }

  @Test
  void bashCompletesCommandsAndOptions() throws IOException {
    String script =
        """
        source "$0"
        try() { COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); COMP_LINE="$*"; _complete_redflag; echo "${COMPREPLY[*]}"; }
        try redflag doc
        try redflag run --supp
        """;
    String file = Distribution.HOME.resolve("completion/redflag.bash").toString();
    assertThat(
            Execution.of(directory, Map.of(), List.of("bash", "-c", script, file)).passed().lines())
        .contains("doctor", "--suppressions");
  }

  private static String pluginFile(String artifact, String name) throws IOException {
    Path jar =
        Distribution.HOME.resolve(
            String.format(
                "repository/dev/redflag/%1$s/%2$s/%1$s-%2$s.jar", artifact, Distribution.VERSION));
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return new String(
          zip.getInputStream(zip.getEntry(name)).readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  @Test
  void noMavenGoalOrParameterWasRemoved() throws IOException {
    String descriptor = pluginFile("redflag-maven-plugin", "META-INF/maven/plugin.xml");
    assertThat(List.of("prepare-agent", "prepare-agent-integration", "check", "report", "baseline"))
        .allMatch(goal -> descriptor.contains("<goal>" + goal + "</goal>"));
    assertThat(Files.readAllLines(RELEASED_NAMES.resolve("maven-parameters.txt")))
        .isNotEmpty()
        .allMatch(name -> descriptor.contains("<name>" + name + "</name>"));
  }

  @Test
  void noGradleParameterWasRemoved() throws IOException {
    assertThat(pluginFile("redflag-gradle-plugin", "dev/redflag/gradle/RedflagExtension.class"))
        .contains(Files.readAllLines(RELEASED_NAMES.resolve("gradle-parameters.txt")));
  }
}
