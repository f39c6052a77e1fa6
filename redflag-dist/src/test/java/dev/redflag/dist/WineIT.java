package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The command and the Maven plugin on a Windows JDK under Wine. The profile wine enables it. */
@EnabledIfSystemProperty(named = "dist.windowsMaven", matches = ".+")
class WineIT {
  private static final Path PREFIX = Path.of("target/wine").toAbsolutePath();
  private static final Path MAVEN = Path.of(System.getProperty("dist.windowsMaven", ""));

  private static String windows(Path path) {
    return "Z:" + path.toAbsolutePath().toString().replace('/', '\\');
  }

  /** Wine's cmd cannot run Maven's own script, so this returns a directory with a simpler one. */
  private static Path mavenScript() throws IOException {
    Path directory = Files.createDirectories(Distribution.SCRATCH.resolve("windows"));
    String script =
        "@java.exe -XX:TieredStopAtLevel=1 -cp HOME\\boot\\plexus-classworlds-2.8.0.jar -Dclassworlds.conf=HOME\\bin\\m2.conf -Dmaven.home=HOME"
            + " -Dmaven.multiModuleProjectDirectory=. org.codehaus.plexus.classworlds.launcher.Launcher %*\r\n";
    Files.writeString(directory.resolve("mvn.cmd"), script.replace("HOME", windows(MAVEN)));
    return directory;
  }

  private static Execution wine(Sample sample, String line) throws IOException {
    String jdk = System.getProperty("redflag.windowsJdk", "");
    assertThat(Path.of(jdk, "bin/java.exe")).as("-Dredflag.windowsJdk").exists();
    List<String> script =
        List.of(
            "@echo off",
            "set JAVA_HOME=" + windows(Path.of(jdk)),
            "set PATH=%JAVA_HOME%\\bin;"
                + windows(mavenScript())
                + ";"
                + windows(Distribution.HOME.resolve("bin"))
                + ";%PATH%",
            line);
    sample.write("smoke.cmd", String.join("\r\n", script) + "\r\n");
    Map<String, String> environment = new HashMap<>(Maven.ENVIRONMENT);
    environment.putAll(
        Map.of(
            "WINEPREFIX",
            PREFIX.toString(),
            "WINEDEBUG",
            "-all",
            "WINEDLLOVERRIDES",
            "mscoree,mshtml="));
    return Execution.of(sample.directory(), environment, List.of("wine", "cmd", "/c", "smoke.cmd"));
  }

  /**
   * Returns Maven's arguments for an offline build, after a build on this system has downloaded
   * everything.
   */
  private static String offline(Sample sample) throws IOException {
    Maven.run(sample, "test", "-Dredflag.skip").passed();
    List<String> command = Maven.command("-o", "test");
    return String.join(" ", command.subList(1, command.size()));
  }

  @Test
  void theCommandFindsARace() throws IOException {
    Sample sample = Sample.copy("junit5", "wine");
    Files.copy(
        Distribution.HOME.resolve("examples/LostUpdate.java"), sample.file("LostUpdate.java"));
    assertThat(wine(sample, "redflag.cmd run -- java LostUpdate.java").endedWith(66))
        .contains("1 finding");
  }

  @Test
  void theCommandFindsMavensScript() throws IOException {
    Sample sample = Sample.copy("junit5", "wine");
    assertThat(wine(sample, "redflag.cmd run -- mvn " + offline(sample)).endedWith(66))
        .contains("in 1 JVM");
  }

  @Test
  void thePluginFailsTheRacingTest() throws Exception {
    Sample sample = Maven.withPlugin(Sample.copy("junit5", "wine"));
    assertThat(wine(sample, "mvn.cmd " + offline(sample)).failed())
        .contains("Redflag found 1 data race");
    assertThat(sample.failedTests()).containsExactly("races");
  }
}
