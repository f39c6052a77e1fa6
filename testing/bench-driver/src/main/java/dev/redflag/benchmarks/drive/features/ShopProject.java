package dev.redflag.benchmarks.drive.features;

import dev.redflag.benchmarks.Directories;
import dev.redflag.benchmarks.drive.suites.SuiteDirectory;
import dev.redflag.benchmarks.suites.SuiteMain;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Generates a project for Maven and Gradle, whose services each have four tests and three bugs. */
final class ShopProject {
  /** Runs the tests without a build tool, once Maven has compiled them. */
  static final List<String> LAUNCHER =
      List.of(
          "-cp",
          String.join(
              File.pathSeparator, "target/classes", "target/test-classes", "launcher", "lib/*"),
          SuiteMain.class.getName(),
          "target/test-classes",
          ".*Test",
          "outcomes.txt");

  private static final String LIBRARIES = "(h2|junit-(jupiter|platform)|opentest4j).*\\.jar";

  private ShopProject() {}

  /** Replaces a directory by a project that uses the plugins of an unpacked release. */
  static void write(Path templates, Path project, int services, Path release) throws IOException {
    Directories.delete(project);
    Map<String, String> plugins =
        Map.of(
            "@REPOSITORY@", release.resolve("repository").toUri().toString(),
            "@VERSION@", release.getFileName().toString().replace("redflag-", ""));
    for (String file : List.of("pom.xml", "build.gradle", "settings.gradle")) {
      fill(templates.resolve(file), project.resolve(file), plugins);
    }
    for (int i = 0; i < services; i++) {
      String next = (i + 1 == services) ? "" : "Shop" + (i + 1) + ".main(args);";
      Map<String, String> values = Map.of("@NUMBER@", Integer.toString(i), "@NEXT@", next);
      Path main = project.resolve("src/main/java/shop/Shop" + i + ".java");
      fill(templates.resolve("Shop.template"), main, values);
      Path test = project.resolve("src/test/java/shop/Shop" + i + "Test.java");
      fill(templates.resolve("ShopTest.template"), test, values);
    }
    Path lib = Files.createDirectories(project.resolve("lib"));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      String name = new File(entry).getName();
      if (name.matches(LIBRARIES)) {
        Files.copy(Path.of(entry), lib.resolve(name));
      }
    }
    SuiteDirectory.copyLauncher(project);
  }

  private static void fill(Path template, Path file, Map<String, String> values)
      throws IOException {
    String text = Files.readString(template);
    for (Map.Entry<String, String> value : values.entrySet()) {
      text = text.replace(value.getKey(), value.getValue());
    }
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
