package dev.redflag.dist;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the Maven that runs this build. It has a local repository of its own, and takes Redflag from
 * the distribution only.
 */
final class Maven {
  static final String PLUGIN = "dev.redflag:redflag-maven-plugin:" + Distribution.VERSION;
  static final String REPORT = "target/redflag/redflag.json";
  static final Map<String, String> ENVIRONMENT =
      Map.of("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");

  static final Path REPOSITORY = Path.of("target/sample-repository").toAbsolutePath();
  private static final Path SETTINGS = settings();

  private Maven() {}

  /** Copies a sample, and adds the plugin block of the README. */
  static Sample withPlugin(String name) throws IOException {
    return withPlugin(Sample.copy(name));
  }

  static Sample withPlugin(Sample sample) throws IOException {
    sample.replace(
        "pom.xml",
        "<!-- REDFLAG: the test inserts the plugin block of the README here. -->",
        Manual.block("README.md", "xml", "redflag-maven-plugin"));
    return sample;
  }

  static Execution run(Sample sample, String... arguments) throws IOException {
    return Execution.of(sample.directory(), ENVIRONMENT, command(arguments));
  }

  static List<String> command(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("dist.maven"), "bin", "mvn").toString());
    command.addAll(
        List.of("-B", "-ntp", "-gs", SETTINGS.toString(), "-Dmaven.repo.local=" + REPOSITORY));
    command.addAll(List.of(arguments));
    return command;
  }

  private static Path settings() {
    String redflag =
        "<id>redflag</id><url>" + Distribution.HOME.resolve("repository").toUri() + "</url>";
    String cache =
        "<id>cache</id><url>"
            + Path.of(System.getProperty("dist.cache")).toUri()
            + "</url><releases><checksumPolicy>ignore</checksumPolicy></releases>";
    String settings =
        """
        <settings>
          <profiles>
            <profile>
              <id>samples</id>
              <repositories><repository>REDFLAG</repository><repository>CACHE</repository></repositories>
              <pluginRepositories>
                <pluginRepository>REDFLAG</pluginRepository><pluginRepository>CACHE</pluginRepository>
              </pluginRepositories>
            </profile>
          </profiles>
          <activeProfiles><activeProfile>samples</activeProfile></activeProfiles>
        </settings>
        """;
    try {
      return Files.writeString(
          Distribution.SCRATCH.resolve("settings.xml"),
          settings.replace("REDFLAG", redflag).replace("CACHE", cache));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
